package io.myriad.bench;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions whose exact time is not measured. */
public final class Waiting {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private Waiting() {}

    /** Returns whether the condition came to hold within the limit. */
    public static boolean until(Duration limit, BooleanSupplier condition) throws InterruptedException {
        return until(limit, POLL_INTERVAL, condition);
    }

    /** The same for a condition that is expensive to check. */
    public static boolean until(Duration limit, Duration interval, BooleanSupplier condition)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            Thread.sleep(interval);
        }
        return true;
    }
}
