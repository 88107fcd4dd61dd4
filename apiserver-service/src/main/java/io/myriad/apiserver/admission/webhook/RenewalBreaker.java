package io.myriad.apiserver.admission.webhook;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;

/**
 * A circuit breaker for the calls that renewals of Leases make to webhooks whose failures are ignored. Even with a short
 * timeout, the heartbeats of thousands of nodes fall behind if each waits for a dead webhook. Thread-safe.
 */
final class RenewalBreaker {
    static final int MAX_FAILURES_IN_A_ROW = 16;
    static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_WEBHOOKS = 1_024;

    private static final class Failures {
        private int inARow;
        private long nextProbeNanos;

        synchronized void add(long nowNanos) {
            if (inARow < MAX_FAILURES_IN_A_ROW) {
                inARow++;
                nextProbeNanos = nowNanos + PROBE_INTERVAL_NANOS;
            }
        }

        synchronized boolean allowsCall(long nowNanos) {
            if (inARow < MAX_FAILURES_IN_A_ROW) {
                return true;
            }
            if (nowNanos - nextProbeNanos < 0) {
                return false;
            }
            nextProbeNanos = nowNanos + PROBE_INTERVAL_NANOS;
            return true;
        }
    }

    private final Cache<String, Failures> failing = Caches.withMaximumSize(MAX_WEBHOOKS);
    private final LongSupplier nanoTime;

    RenewalBreaker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether a renewal calls the webhook now. Its outcome must then be reported. */
    boolean allowsCall(String webhook) {
        Failures failures = failing.getIfPresent(webhook);
        return failures == null || failures.allowsCall(nanoTime.getAsLong());
    }

    void failed(String webhook) {
        failing.get(webhook, _ -> new Failures()).add(nanoTime.getAsLong());
    }

    void succeeded(String webhook) {
        failing.invalidate(webhook);
    }
}
