package io.myriad.control.informer;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The server's resource version is its time in milliseconds, and the list began at version 0. */
class BacklogTest {
    private final Queue<Runnable> due = new ArrayDeque<>();
    private long millis;
    private int failingQueries;
    private int queries;
    private long frozenMillis;

    /** Returns the wait after a list, for an informer whose version is a function of the time since then. */
    private long waitMillis(long listMillis, LongUnaryOperator seen) {
        millis = listMillis;
        Reflector.Timing timing = new Reflector.Timing(() -> TimeUnit.MILLISECONDS.toNanos(millis), new Random(1),
                (nanos, task) -> due.add(() -> {
                    millis += TimeUnit.NANOSECONDS.toMillis(nanos) + frozenMillis;
                    frozenMillis = 0;
                    task.run();
                }), 1, 1, 1);
        CompletableFuture<Void> drained = Backlog.drained(TimeUnit.MILLISECONDS.toNanos(listMillis),
                () -> Math.min(millis, seen.applyAsLong(millis - listMillis)), this::query, timing);
        while (!drained.isDone()) {
            due.remove().run();
        }
        return millis - listMillis;
    }

    private CompletableFuture<Long> query() {
        return queries++ < failingQueries
                ? CompletableFuture.failedFuture(new IllegalStateException("unavailable"))
                : CompletableFuture.completedFuture(millis);
    }

    @Test
    void aShortListNeedsNoWaitAndNoRequest() {
        assertThat(waitMillis(2_000, since -> 0)).isZero();
        assertThat(queries).isZero();
    }

    @Test
    void anInformerCatchesUpWithTheChangesDuringItsListAndDuringTheWait() {
        long waited = waitMillis(100_000, since -> 3 * since);

        assertThat(millis - 3 * waited).as("the remaining lag").isBetween(0L, 2_000L);
    }

    @Test
    void aFailedQueryIsRepeated() {
        failingQueries = 3;
        long waited = waitMillis(100_000, since -> 3 * since);

        assertThat(millis - 3 * waited).as("the remaining lag").isBetween(0L, 2_000L);
    }

    @Test
    void aPauseInTheEventsEndsTheWait() {
        assertThat(waitMillis(100_000, since -> Math.min(since, 5_000))).isEqualTo(6_000);
    }

    @Test
    void aPauseOfTheOwnProcessDoesNotEndTheWait() {
        frozenMillis = 5_000;
        long waited = waitMillis(100_000, since -> 3 * Math.max(0, since - 5_100));

        assertThat(millis - 3 * (waited - 5_100)).as("the remaining lag").isBetween(0L, 2_000L);
    }

    @Test
    void anInformerThatIsSlowerThanTheWritersWaitsForOneRound() {
        assertThat(waitMillis(10_000, since -> since / 2)).isEqualTo(20_000);
    }
}
