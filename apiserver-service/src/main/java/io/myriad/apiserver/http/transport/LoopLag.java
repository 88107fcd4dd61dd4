package io.myriad.apiserver.http.transport;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.netty.util.concurrent.EventExecutor;

/** Tells whether an event loop is behind right now. It probes the loop only while it is asked. Thread-safe. */
final class LoopLag {
    private static final long MAX_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PROBE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** How long the result of a probe is valid. */
    private static final long VALID_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final EventExecutor loop;
    private final AtomicBoolean probing = new AtomicBoolean();
    private volatile long sentNanos = System.nanoTime();
    private volatile long returnedNanos = sentNanos;
    private volatile boolean lagged;

    LoopLag(EventExecutor loop) {
        this.loop = loop;
    }

    boolean lags() {
        long now = System.nanoTime();
        if (now - returnedNanos > PROBE_INTERVAL_NANOS && !loop.isShuttingDown()
                && probing.compareAndSet(false, true)) {
            sentNanos = now;
            // A scheduled task also waits for the loop's next round of reads, which a plain task may overtake.
            var _ = loop.schedule(this::returned, 0, TimeUnit.NANOSECONDS);
        }
        return (lagged && now - returnedNanos < VALID_NANOS) || (probing.get() && now - sentNanos > MAX_LAG_NANOS);
    }

    private void returned() {
        returnedNanos = System.nanoTime();
        lagged = returnedNanos - sentNanos > MAX_LAG_NANOS;
        probing.set(false);
    }
}
