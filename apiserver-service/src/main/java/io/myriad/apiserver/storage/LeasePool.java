package io.myriad.apiserver.storage;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Leases for objects with a time to live. Objects written within about a minute share a lease: each lives at least
 * its time to live, and at most 5 % or {@link #REUSE_MAX_SECONDS} longer. A store with a million events then has a
 * few thousand leases. The rule and its constants are those of kube-apiserver.
 */
final class LeasePool {
    static final long REUSE_MAX_SECONDS = 60;
    static final int MAX_OBJECTS_PER_LEASE = 1_000;
    private static final int REUSE_PERCENT = 5;
    /** The maximum number of distinct TTLs to pool leases for. Exceeding it only causes more lease grants. */
    private static final int MAX_TIMES = 16;

    private record Lease(long id, long endNanos, int objects) {}

    private final LongSupplier nanoTime;
    private final LongUnaryOperator grant;
    private final Map<Long, Lease> byTimeSeconds = new LinkedHashMap<>();

    /**
     * @param nanoTime the clock
     * @param grant grants a lease with the given TTL in seconds and returns its ID
     */
    LeasePool(LongSupplier nanoTime, LongUnaryOperator grant) {
        this.nanoTime = nanoTime;
        this.grant = grant;
    }

    /** Returns the ID of a lease that expires in {@code ttlSeconds} or slightly later. */
    synchronized long lease(long ttlSeconds) {
        long now = nanoTime.getAsLong();
        Lease lease = byTimeSeconds.get(ttlSeconds);
        if (lease == null || lease.objects() >= MAX_OBJECTS_PER_LEASE
                || lease.endNanos() - now < TimeUnit.SECONDS.toNanos(ttlSeconds)) {
            long grantedSeconds = ttlSeconds + Math.min(REUSE_MAX_SECONDS, ttlSeconds * REUSE_PERCENT / 100);
            lease = new Lease(grant.applyAsLong(grantedSeconds), now + TimeUnit.SECONDS.toNanos(grantedSeconds), 0);
        }
        byTimeSeconds.put(ttlSeconds, new Lease(lease.id(), lease.endNanos(), lease.objects() + 1));
        if (byTimeSeconds.size() > MAX_TIMES) {
            byTimeSeconds.remove(byTimeSeconds.keySet().iterator().next());
        }
        return lease.id();
    }

    /** Discards the pooled lease for a TTL after the store reported it as not found. */
    synchronized void forget(long ttlSeconds) {
        byTimeSeconds.remove(ttlSeconds);
    }
}
