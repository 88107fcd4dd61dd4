package io.myriad.apiserver.cache;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PausableClockTest {
    @Test
    void leavesOutEveryPause() {
        AtomicLong source = new AtomicLong(100);
        PausableClock clock = new PausableClock(source::get);

        for (int round = 0; round < 2; round++) {
            clock.pause();
            source.addAndGet(1_000);
            assertThat(clock.getAsLong()).isEqualTo(100 + round);
            clock.resume();
            source.incrementAndGet();
            assertThat(clock.getAsLong()).isEqualTo(101 + round);
        }
    }
}
