package io.myriad.apiserver.flowcontrol;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Computes the Retry-After delay, which grows while many requests are rejected and shrinks again when few are.
 * Thread-safe.
 */
final class RetryDelay {
    private static final int MAX_SECONDS = 32;
    /** The delay doubles when there are more rejections than this per second of the current delay. */
    private static final int REJECTIONS_TO_DOUBLE = 3;

    private final LongSupplier nanoTime;
    private int seconds = 1;
    private int rejected;
    private long sinceNanos;

    RetryDelay(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.sinceNanos = nanoTime.getAsLong();
    }

    /** Counts a rejected request and returns its Retry-After value in seconds. */
    synchronized int reject() {
        long elapsed = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - sinceNanos);
        if (elapsed >= seconds) {
            if (elapsed >= 2 * MAX_SECONDS) {
                seconds = 1;
            } else if (rejected >= REJECTIONS_TO_DOUBLE * seconds) {
                seconds = Math.min(MAX_SECONDS, 2 * seconds);
            } else if (rejected < seconds) {
                seconds = Math.max(1, seconds - 1);
            }
            rejected = 0;
            sinceNanos = nanoTime.getAsLong();
        }
        rejected++;
        return seconds;
    }
}
