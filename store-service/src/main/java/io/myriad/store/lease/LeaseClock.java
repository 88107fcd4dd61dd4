package io.myriad.store.lease;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The leader's clock for lease expiry: a hashed timing wheel. A lease is in the slot of the tick at which it was last
 * known to expire. A renewal only moves its deadline; when the slot comes up, the lease moves to its new slot. So a
 * renewal is O(1), and a tick touches only the leases in its slot.
 *
 * <p>For leases with more than the checkpoint interval left, it reports the remaining time once per interval, to be
 * checkpointed in the log, so that another leader need not restart their full TTL. All wait equally long, so a queue
 * suffices. It remembers which leases have a checkpoint until that is reset, because another leader would not know of
 * a renewal since then.
 *
 * <p>Time is a parameter (nanoseconds of a monotonic clock). All methods lock this object; none blocks.
 *
 * <p>A new leader grants each lease its whole TTL again, unless the lease has a checkpoint, which a renewal must
 * therefore reset. Checkpoints are tracked from their creation: otherwise, as in etcd, a renewal before their commit
 * would find nothing to reset, and the lease would expire too early. Resetting on every renewal would cost a log entry
 * each time.
 */
public final class LeaseClock {

    static final long TICK_NANOS = 250_000_000L;
    /** The rate at which keys expire whose leases got the same remaining TTL from a new leader. */
    static final int EXPIRING_KEYS_PER_SECOND = 2_000;
    private static final int SLOTS = 512;
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final long NO_CHECKPOINT = 0;

    private final long checkpointIntervalNanos;
    private final List<ArrayDeque<Timer>> slots = new ArrayList<>(SLOTS);
    private final Map<Long, Timer> timers = new HashMap<>();
    /** Leases that are waiting for a checkpoint, ordered by due time. */
    private final ArrayDeque<Timer> checkpoints = new ArrayDeque<>();
    private boolean leading;
    private long term;
    private long nextTick;
    /** Sequence number of the last checkpoint; unique across leader changes. */
    private long lastCheckpoint = NO_CHECKPOINT;

    private static final class Timer {
        final long id;
        final long ttlNanos;
        long deadlineNanos;
        boolean cancelled;
        /**
         * Sequence number of the lease's last checkpoint, or {@link #NO_CHECKPOINT} if there is none or it was reset.
         */
        long checkpoint = NO_CHECKPOINT;
        /** The time at which the lease's next checkpoint is due, if one is scheduled. */
        long checkpointAtNanos;
        boolean awaitsCheckpoint;

        Timer(long id, long ttlNanos, long deadlineNanos) {
            this.id = id;
            this.ttlNanos = ttlNanos;
            this.deadlineNanos = deadlineNanos;
        }
    }

    /** Creates a clock without lease checkpoints. */
    public LeaseClock() {
        this(0);
    }

    /**
     * @param checkpointIntervalNanos interval between checkpoints of a lease's remaining TTL; 0 disables checkpoints
     */
    public LeaseClock(long checkpointIntervalNanos) {
        this.checkpointIntervalNanos = checkpointIntervalNanos;
        for (int i = 0; i < SLOTS; i++) {
            slots.add(new ArrayDeque<>(0));
        }
    }

    /**
     * Starts expiring leases because this member became the leader. Each lease gets its checkpointed remaining TTL, or
     * else its full TTL, because the old leader may have renewed it.
     *
     * <p>Leases that would then expire together are extended by different times. Otherwise all Events of a cluster would
     * be deleted at once, an hour after a change of leader, and all other writes would wait for that.
     */
    public synchronized void promote(Iterable<LeaseTable.Lease> leases, long leadingTerm, long nowNanos) {
        clear();
        leading = true;
        term = leadingTerm;
        nextTick = nowNanos / TICK_NANOS;
        Map<Long, Long> keysByTtl = new HashMap<>();
        for (LeaseTable.Lease lease : leases) {
            boolean checkpointed = lease.remainingSeconds() > 0;
            long ttl = checkpointed ? lease.remainingSeconds() : lease.ttlSeconds();
            long keysAhead = keysByTtl.getOrDefault(ttl, 0L);
            keysByTtl.put(ttl, keysAhead + lease.keyCount());
            add(lease.id(), lease.ttlSeconds(), ttl + keysAhead / EXPIRING_KEYS_PER_SECOND, checkpointed, nowNanos);
        }
    }

    /** Stops expiring leases because this member is no longer the leader. */
    public synchronized void demote() {
        clear();
        leading = false;
    }

    private void clear() {
        timers.clear();
        slots.forEach(ArrayDeque::clear);
        checkpoints.clear();
    }

    /** Starts the timer of a newly granted lease. */
    public synchronized void granted(long id, long ttlSeconds, long nowNanos) {
        if (leading) {
            add(id, ttlSeconds, ttlSeconds, false, nowNanos);
        }
    }

    /** Removes the timer of a revoked lease. */
    public synchronized void revoked(long id) {
        Timer timer = timers.remove(id);
        if (timer != null) {
            timer.cancelled = true;
        }
    }

    /**
     * Renews a lease to its full TTL.
     *
     * @param resetCheckpoint the lease's checkpoint that has been reset since the first attempt of this renewal; 0 for
     *         none
     */
    public synchronized Renewal renew(long id, long resetCheckpoint, long nowNanos) {
        if (!leading) {
            return Renewal.NotLeading.INSTANCE;
        }
        Timer timer = timers.get(id);
        if (timer == null || timer.deadlineNanos - nowNanos <= 0) {
            return Renewal.Gone.INSTANCE;
        }
        // Extend the deadline before the checkpoint is reset, so that a checkpoint taken in between includes the
        // renewal.
        timer.deadlineNanos = nowNanos + timer.ttlNanos;
        if (timer.checkpoint == resetCheckpoint) {
            timer.checkpoint = NO_CHECKPOINT;
        }
        awaitCheckpoint(timer, timer.ttlNanos, nowNanos);
        return timer.checkpoint == NO_CHECKPOINT
                ? Renewal.Renewed.INSTANCE
                : new Renewal.Checkpointed(timer.checkpoint, term);
    }

    /**
     * Returns the remaining TTL of a lease in seconds, rounded down; null if the lease is unknown here or has expired.
     */
    public synchronized @Nullable Long remainingSeconds(long id, long nowNanos) {
        Timer timer = timers.get(id);
        if (timer == null || timer.deadlineNanos - nowNanos < 0) {
            return null;
        }
        return (timer.deadlineNanos - nowNanos) / SECOND_NANOS;
    }

    /**
     * Remaining TTLs to be written to the Raft log, valid only in the given term.
     *
     * @param leases empty if no checkpoint is due
     */
    public record Checkpoint(long term, List<RemainingTime> leases) {}

    /**
     * The remaining times of the leases that are due for a checkpoint, at most {@code limit}; the next call returns the
     * rest.
     */
    public synchronized Checkpoint dueCheckpoint(long nowNanos, int limit) {
        List<RemainingTime> due = new ArrayList<>();
        while (due.size() < limit && !checkpoints.isEmpty()
                && checkpoints.getFirst().checkpointAtNanos - nowNanos <= 0) {
            Timer timer = checkpoints.removeFirst();
            timer.awaitsCheckpoint = false;
            if (timer.cancelled || timer.deadlineNanos - nowNanos <= 0) {
                continue;
            }
            long seconds = Math.ceilDiv(timer.deadlineNanos - nowNanos, SECOND_NANOS);
            if (seconds * SECOND_NANOS < timer.ttlNanos) {
                timer.checkpoint = ++lastCheckpoint;
                due.add(new RemainingTime(timer.id, seconds));
            }
            awaitCheckpoint(timer, seconds * SECOND_NANOS, nowNanos);
        }
        return new Checkpoint(term, due);
    }

    private void awaitCheckpoint(Timer timer, long remainingNanos, long nowNanos) {
        if (checkpointIntervalNanos > 0 && !timer.awaitsCheckpoint && remainingNanos > checkpointIntervalNanos) {
            timer.awaitsCheckpoint = true;
            timer.checkpointAtNanos = nowNanos + checkpointIntervalNanos;
            checkpoints.addLast(timer);
        }
    }

    /**
     * Returns at most {@code limit} expired leases; the next call returns the rest. A lease that is returned but not
     * revoked is returned again after {@code retryNanos}.
     */
    public synchronized List<Long> expired(long nowNanos, int limit, long retryNanos) {
        List<Long> expired = new ArrayList<>();
        long nowTick = nowNanos / TICK_NANOS;
        while (nextTick <= nowTick && expired.size() < limit) {
            ArrayDeque<Timer> slot = slots.get((int) Math.floorMod(nextTick, (long) SLOTS));
            for (int left = slot.size(); left > 0; left--) {
                Timer timer = slot.poll();
                if (timer == null || timer.cancelled) {
                    continue;
                }
                if (timer.deadlineNanos - nowNanos > 0) {
                    schedule(timer, timer.deadlineNanos, nowTick);
                } else if (expired.size() < limit) {
                    expired.add(timer.id);
                    schedule(timer, nowNanos + retryNanos, nowTick);
                } else {
                    slot.add(timer);
                }
            }
            if (expired.size() < limit) {
                nextTick++;
            }
        }
        return expired;
    }

    private void add(long id, long ttlSeconds, long remainingSeconds, boolean checkpointed, long nowNanos) {
        long ttlNanos = nanos(ttlSeconds);
        long remainingNanos = nanos(remainingSeconds);
        Timer timer = new Timer(id, ttlNanos, nowNanos + remainingNanos);
        if (checkpointed) {
            timer.checkpoint = ++lastCheckpoint;
        }
        timers.put(id, timer);
        schedule(timer, timer.deadlineNanos, nextTick);
        awaitCheckpoint(timer, remainingNanos, nowNanos);
    }

    private static long nanos(long seconds) {
        return Math.multiplyExact(Math.min(seconds, Long.MAX_VALUE / (2 * SECOND_NANOS)), SECOND_NANOS);
    }

    private void schedule(Timer timer, long atNanos, long nowTick) {
        long tick = Math.max(atNanos / TICK_NANOS + 1, nowTick + 1);
        long within = Math.min(tick, nowTick + SLOTS - 1);
        slots.get((int) Math.floorMod(within, (long) SLOTS)).add(timer);
    }
}
