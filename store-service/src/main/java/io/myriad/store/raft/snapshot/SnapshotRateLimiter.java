package io.myriad.store.raft.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Limits the total rate at which snapshots are sent to other members. It pauses after each chunk, so the first one is
 * never delayed; JRaft's own throttle makes the receiver retry a second later. Thread-safe.
 */
final class SnapshotRateLimiter {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long bytesPerSecond;
    private final AtomicLong freeNanos = new AtomicLong(System.nanoTime());

    /** @param bytesPerSecond the rate limit; 0 for no limit */
    SnapshotRateLimiter(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Blocks until a chunk of at most this size may be sent. */
    void await(long bytes) {
        if (bytesPerSecond == 0) {
            return;
        }
        long turn = take(bytes, System.nanoTime());
        for (long wait; (wait = turn - System.nanoTime()) > 0;) {
            LockSupport.parkNanos(this, wait);
        }
    }

    /** Reserves bandwidth for a chunk and returns the time at which it may be sent. */
    long take(long bytes, long nowNanos) {
        long nanos = (long) ((double) bytes / bytesPerSecond * SECOND_NANOS);
        return freeNanos.updateAndGet(free -> Math.max(free - nowNanos, 0) + nowNanos + nanos) - nanos;
    }
}
