package io.myriad.apiserver.storage;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

    /** A lease from the moment at which it is requested. */
    private static final class Lease {
        final CompletableFuture<Long> id = new CompletableFuture<>();
        final long endNanos;
        int objects;

        Lease(long endNanos) {
            this.endNanos = endNanos;
        }
    }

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

    /**
     * Returns the ID of a lease that expires in {@code ttlSeconds} or slightly later. No lock is held during a grant:
     * the callers would then resume one at a time, each after waiting for a processor.
     */
    long lease(long ttlSeconds) {
        long grantedSeconds = ttlSeconds + Math.min(REUSE_MAX_SECONDS, ttlSeconds * REUSE_PERCENT / 100);
        while (true) {
            Lease lease;
            boolean first;
            synchronized (this) {
                lease = usable(ttlSeconds, grantedSeconds);
                first = lease.objects++ == 0;
            }
            if (first) {
                return grant(lease, ttlSeconds, grantedSeconds);
            }
            try {
                return lease.id.get();
            } catch (CancellationException e) {
                // The request that asked for the lease has timed out, so another one asks again.
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw StorageStatus.unavailable("interrupted");
            }
        }
    }

    private Lease usable(long ttlSeconds, long grantedSeconds) {
        long now = nanoTime.getAsLong();
        Lease lease = byTimeSeconds.get(ttlSeconds);
        if (lease == null || lease.objects >= MAX_OBJECTS_PER_LEASE
                || lease.endNanos - now < TimeUnit.SECONDS.toNanos(ttlSeconds)) {
            lease = new Lease(now + TimeUnit.SECONDS.toNanos(grantedSeconds));
            byTimeSeconds.put(ttlSeconds, lease);
            if (byTimeSeconds.size() > MAX_TIMES) {
                byTimeSeconds.remove(byTimeSeconds.keySet().iterator().next());
            }
        }
        return lease;
    }

    private long grant(Lease lease, long ttlSeconds, long grantedSeconds) {
        try {
            long id = grant.applyAsLong(grantedSeconds);
            lease.id.complete(id);
            return id;
        } catch (RuntimeException | Error e) {
            synchronized (this) {
                byTimeSeconds.remove(ttlSeconds, lease);
            }
            if (Thread.currentThread().isInterrupted()) {
                lease.id.cancel(false);
            } else {
                lease.id.completeExceptionally(e);
            }
            throw e;
        }
    }

    /** Discards the pooled lease for a TTL after the store reported it as not found. */
    synchronized void forget(long ttlSeconds) {
        byTimeSeconds.remove(ttlSeconds);
    }
}
