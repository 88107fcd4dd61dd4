package io.myriad.store.server.maintenance;

import java.util.concurrent.TimeUnit;

/**
 * Keeps periodic hashes of all data to a hundredth of the time, also when the leader changes. A member counts the hashes
 * that it computes for another one, and starts as if it had just computed one. Thread-safe.
 */
final class HashPace {
    private static final int PAUSE_FACTOR = 100;
    /** The assumed speed of a hash, until one has been timed. */
    private static final long BYTES_PER_MILLISECOND = 200_000;

    private volatile long pausedUntilNanos;

    HashPace(long nowNanos, long storedBytes) {
        pausedUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(storedBytes / BYTES_PER_MILLISECOND) * PAUSE_FACTOR;
    }

    void hashed(long startNanos, long endNanos) {
        pausedUntilNanos = startNanos + (endNanos - startNanos) * PAUSE_FACTOR;
    }

    boolean allowsHash(long nowNanos) {
        return nowNanos - pausedUntilNanos >= 0;
    }
}
