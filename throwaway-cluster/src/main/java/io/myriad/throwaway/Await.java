package io.myriad.throwaway;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.myriad.terminal.UserError;

/** Waits for a condition within this process, where polling is cheap. */
public final class Await {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(2);
    /** A pause adds at most 1/n to the time that has passed. */
    private static final int PAUSE_DIVISOR = 50;

    private Await() {}

    /** Returns when the condition holds, or reports the problem after the limit, with a TimeoutException as its cause. */
    public static void until(String problem, BooleanSupplier condition) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long passedNanos = System.nanoTime() - startNanos;
            if (passedNanos > LIMIT.toNanos()) {
                throw new UserError(problem + " after " + LIMIT.toSeconds() + " s", new TimeoutException());
            }
            LockSupport.parkNanos(Math.max(SHORTEST_PAUSE.toNanos(), passedNanos / PAUSE_DIVISOR));
        }
    }
}
