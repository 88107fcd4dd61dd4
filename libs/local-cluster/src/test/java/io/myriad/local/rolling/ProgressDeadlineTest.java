package io.myriad.local.rolling;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

final class ProgressDeadlineTest {
    private final ProgressDeadline deadline = new ProgressDeadline(Duration.ofSeconds(10), 0);

    @Test
    void startsAgainWithProgress() {
        deadline.observe("store-1", 12, 0);
        deadline.observe("store-1", 13, SECONDS.toNanos(9));
        deadline.observe("store-1", 13, SECONDS.toNanos(15));
        deadline.observe("store-1", 0, SECONDS.toNanos(16));

        assertThat(deadline.hasPassed(SECONDS.toNanos(19))).isFalse();
        assertThat(deadline.hasPassed(SECONDS.toNanos(20))).isTrue();
    }

    @Test
    void twoServicesThatAreStuckMakeNoProgress() {
        deadline.observe("store-1", 5, 0);
        deadline.observe("store-2", 6, 0);
        deadline.observe("store-1", 5, SECONDS.toNanos(9));

        assertThat(deadline.hasPassed(SECONDS.toNanos(11))).isTrue();
    }

    @Test
    void endsForAMemberThatNeverCatchesUp() {
        long end = ProgressDeadline.PROGRESS_LIMIT.toSeconds() + 10;
        for (long second = 0; second <= end; second++) {
            deadline.observe("store-1", second + 1, SECONDS.toNanos(second));
        }

        assertThat(deadline.hasPassed(SECONDS.toNanos(end))).isTrue();
    }
}
