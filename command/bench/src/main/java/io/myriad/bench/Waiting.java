package io.myriad.bench;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions whose exact time is not measured. */
public final class Waiting {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private Waiting() {}

    /** Returns whether the condition came to hold within the limit. */
    public static boolean until(Duration limit, BooleanSupplier condition) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }
}
