package io.myriad.controller.nodelifecycle;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster of 900 nodes with upstream's grace period of 50 s, second by second. */
class LateHeartbeatsTest {
    private static final int NODES = 900;
    private static final int ZONE = 300;

    private int second;
    private final Heartbeats heartbeats = new Heartbeats(() -> nanos(second), nanos(20), nanos(5), nanos(25));

    private static long nanos(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Lets a range of nodes renew at an interval, and returns the most nodes that were beyond their grace period. */
    private long run(int seconds, int interval, int from, int to) {
        long lost = 0;
        for (int end = second + seconds; second < end; second++) {
            IntStream.range(from, to).filter(node -> node % interval == second % interval)
                    .forEach(node -> heartbeats.heard("node-" + node));
            if (second % 5 == 0) {
                heartbeats.awake();
                heartbeats.checkOverload();
            }
            lost = Math.max(lost, IntStream.range(0, NODES)
                    .filter(node -> heartbeats.silentNanos("node-" + node) >= nanos(50)).count());
        }
        return lost;
    }

    @Test
    void overloadLosesNoNodeForFiveMinutes() {
        run(60, 10, 0, NODES);

        assertThat(run(300, 90, 0, NODES)).isZero();
        assertThat(heartbeats.isOverloaded()).isTrue();
        assertThat(run(120, 90, 0, NODES)).isPositive();
    }

    @Test
    void anOutageOfAZoneIsDetectedAfterTheGracePeriod() {
        run(60, 10, 0, NODES);

        assertThat(run(50, 10, ZONE, NODES)).isEqualTo(ZONE);
        assertThat(heartbeats.isOverloaded()).isFalse();
    }

    @Test
    void returningNodesDoNotDelayTheDetectionOfAnotherOutage() {
        run(60, 10, 0, NODES);
        run(63, 10, 0, ZONE);

        run(49, 10, ZONE, NODES);
        assertThat(run(1, 10, ZONE, NODES)).isEqualTo(ZONE);
    }
}
