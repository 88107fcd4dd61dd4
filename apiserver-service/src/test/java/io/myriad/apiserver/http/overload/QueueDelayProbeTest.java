package io.myriad.apiserver.http.overload;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class QueueDelayProbeTest {
    private static final long MILLI = 1_000_000;

    private final AtomicLong now = new AtomicLong();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final QueueDelayProbe delay = new QueueDelayProbe(tasks::add, now::get);

    private void run(int count) {
        for (int i = 0; i < count; i++) {
            tasks.remove().run();
        }
    }

    @Test
    void aPauseIsNoLoad() {
        for (int i = 0; i < 10; i++) {
            delay.probe();
            now.addAndGet(i == 7 ? 60_000 * MILLI : MILLI);
            run(1);
            assertThat(delay.millis()).isLessThanOrEqualTo(1);
        }
    }

    @Test
    void aQueueThatStaysIsLoad() {
        int waiting = 6;
        for (int i = 0; i < 20; i++) {
            delay.probe();
            now.addAndGet(500 * MILLI);
            if (i >= waiting) {
                run(1);
            }
        }
        assertThat(delay.millis()).isEqualTo((waiting + 1) * 500);
        run(waiting);
        for (int i = 0; i < 5; i++) {
            delay.probe();
            run(1);
        }
        assertThat(delay.millis()).isZero();
    }
}
