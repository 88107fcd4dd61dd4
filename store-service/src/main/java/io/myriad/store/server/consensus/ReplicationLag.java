package io.myriad.store.server.consensus;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether a member is behind: it has not applied what another member had applied some seconds ago. A number of
 * entries would not do, since they differ in size by a factor of thousands. Thread-safe.
 */
final class ReplicationLag {

    static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private long newest;
    private long target;
    private long targetNanos;
    private boolean behind;

    /** Records the applied index of another member. */
    synchronized void reported(long index) {
        newest = Math.max(newest, index);
    }

    /** Records this member's applied index. To be called several times a second. */
    synchronized void applied(long index, long nowNanos) {
        boolean late = target > 0 && nowNanos - targetNanos > MAX_DELAY_NANOS;
        if (index < target) {
            behind |= late;
        } else {
            behind &= late;
            target = newest;
            targetNanos = nowNanos;
        }
    }

    synchronized boolean isBehind() { return behind; }

    /** Returns how many entries after an index other members have applied. */
    synchronized long entriesAfter(long index) {
        return Math.max(0, newest - index);
    }
}
