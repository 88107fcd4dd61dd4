package io.myriad.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class OpenLoopTest {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private long nanos = 1_000;
    private final OpenLoop loop = new OpenLoop(() -> nanos, pause -> nanos += pause);

    @Test
    void startsOperationsWhenTheyAreDueAndSaysWhenItIsWarm() throws InterruptedException {
        List<Long> started = new ArrayList<>();
        List<Integer> startedBeforeWarm = new ArrayList<>();

        double rate = loop.run(100, 80, () -> startedBeforeWarm.add(started.size()),
                (number, due) -> started.add((nanos - 1_000) / MILLI));

        assertThat(started).containsExactly(0L, 10L, 20L, 30L, 40L, 50L, 60L, 70L, 80L, 90L);
        assertThat(startedBeforeWarm).containsExactly(2);
        assertThat(rate).isBetween(99.0, 101.0);
    }

    @Test
    void chargesAStallToAllWhoWereDueMeanwhile() throws InterruptedException {
        List<Long> late = new ArrayList<>();

        loop.run(100, 80, () -> {}, (number, due) -> {
            late.add((nanos - due) / MILLI);
            nanos += number == 2 ? 35 * MILLI : 0;
        });

        assertThat(late).containsExactly(0L, 0L, 0L, 25L, 15L, 5L, 0L, 0L, 0L, 0L);
    }

    @Test
    void tellsHowFarItStayedBehind() throws InterruptedException {
        double rate = loop.run(100, 100, () -> {}, (number, due) -> nanos += 20 * MILLI);

        assertThat(rate).isLessThan(50);
    }
}
