package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LargeRequestsTest {
    private static final int LARGE = 1 << 20;

    @Test
    void largeBodiesWaitForEachOther() throws Exception {
        LargeRequests memory = new LargeRequests(16 << 20, Duration.ofMinutes(1));
        int first = memory.reserve(LARGE);
        assertThat(memory.reserve(1_000)).as("a small one needs no room").isZero();
        CompletableFuture<Integer> second = CompletableFuture.supplyAsync(() -> memory.reserve(LARGE));
        assertThat(second).isNotDone();
        memory.release(first);
        assertThat(second.get(1, TimeUnit.MINUTES)).isEqualTo(first);
    }

    @Test
    void whoWaitsTooLongIsRefusedAndNobodyIsTooLarge() {
        LargeRequests memory = new LargeRequests(1 << 20, Duration.ofMillis(1));
        int all = memory.reserve(LARGE);
        assertThat(all).isEqualTo(1 << 10);
        assertThat(memory.reserve(LARGE)).isEqualTo(-1);
        memory.release(all);
        assertThat(memory.reserve(LARGE)).isEqualTo(all);
    }
}
