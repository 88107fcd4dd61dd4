package io.myriad.api.wait;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff: a delay that doubles with each retry, up to a maximum. The caller counts the retries and waits.
 *
 * @param initialMillis the delay before the first retry
 * @param maxMillis the longest delay
 */
public record Backoff(long initialMillis, long maxMillis) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    public Backoff {
        if (initialMillis < 0 || maxMillis < 0) {
            throw new IllegalArgumentException("negative backoff: " + initialMillis + " to " + maxMillis + " ms");
        }
    }

    /** Returns the delay after {@code retries} earlier retries; the initial delay for 0 or less. */
    public long delayMillis(int retries) {
        int doublings = Math.clamp(retries, 0, Long.numberOfLeadingZeros(initialMillis) - 1);
        return Math.min(initialMillis << doublings, maxMillis);
    }

    /** Returns the delay that follows {@code previousMillis}; the initial delay if that is 0. */
    public long nextMillis(long previousMillis) {
        return Math.min(previousMillis == 0 ? initialMillis : 2 * previousMillis, maxMillis);
    }

    /**
     * Returns {@link #delayMillis} in nanoseconds, shortened at random so that clients do not retry at the same time.
     *
     * @param jitter the largest fraction of the delay that is subtracted
     */
    public long jitteredNanos(int retries, double jitter, RandomGenerator random) {
        long nanos = delayMillis(retries) * NANOS_PER_MILLI;
        return nanos - random.nextLong((long) (nanos * jitter) + 1);
    }
}
