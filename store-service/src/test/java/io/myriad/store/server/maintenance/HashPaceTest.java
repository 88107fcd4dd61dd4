package io.myriad.store.server.maintenance;

import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

final class HashPaceTest {
    @Test
    void aMemberThatStartsWithMuchDataDoesNotHashItDuringTheRestartOfTheOthers() {
        HashPace pace = new HashPace(0, 2_000_000_000L);

        assertThat(pace.allowsHash(SECONDS.toNanos(999))).isFalse();
        assertThat(pace.allowsHash(SECONDS.toNanos(1_000))).isTrue();
    }

    @Test
    void aMemberThatStartsWithLittleDataHashesItAtOnce() {
        assertThat(new HashPace(7, 100_000).allowsHash(7)).isTrue();
    }

    @Test
    void aTimedHashReplacesTheEstimate() {
        HashPace pace = new HashPace(0, 2_000_000_000L);
        pace.hashed(SECONDS.toNanos(10), SECONDS.toNanos(12));

        assertThat(pace.allowsHash(SECONDS.toNanos(209))).isFalse();
        assertThat(pace.allowsHash(SECONDS.toNanos(210))).isTrue();
    }
}
