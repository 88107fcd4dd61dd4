package io.myriad.controller.nodelifecycle;

import java.util.concurrent.TimeUnit;

/**
 * Tells an overloaded control plane from an outage of nodes. Overload delays the heartbeats of most nodes, whereas the
 * heartbeats that still arrive during an outage are on time. Thread-safe.
 */
final class LateHeartbeats {
    /** Twice the interval of a kubelet's Lease renewals. A shorter gap is never late, however short the grace period. */
    private static final long MIN_LATE_NANOS = TimeUnit.SECONDS.toNanos(20);
    /** Fewer heartbeats in a monitor period say nothing about the control plane. */
    private static final int MIN_HEARTBEATS = 10;
    /** Nodes that return from an outage are late only once, and within fewer monitor periods than this. */
    private static final int MIN_PERIODS = 3;
    /** The longest time for which late heartbeats count as overload. */
    private static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final long lateNanos;
    private int heartbeats;
    private int late;
    private int latePeriods;
    private long lateSinceNanos;

    /** @param lateNanos the gap between two heartbeats of a node from which the second is late */
    LateHeartbeats(long lateNanos) {
        this.lateNanos = Math.max(lateNanos, MIN_LATE_NANOS);
    }

    /** Records a heartbeat, with the time since the previous one of its node. */
    synchronized void record(long gapNanos) {
        heartbeats++;
        late += gapNanos >= lateNanos ? 1 : 0;
    }

    /** Ends a monitor period, and returns whether the control plane counts as overloaded. */
    synchronized boolean endPeriod(long nowNanos) {
        boolean significant = heartbeats >= MIN_HEARTBEATS;
        if (significant && late * 2L <= heartbeats) {
            latePeriods = 0;
        } else if (significant && latePeriods++ == 0) {
            lateSinceNanos = nowNanos;
        }
        heartbeats = 0;
        late = 0;
        return significant && latePeriods >= MIN_PERIODS && nowNanos - lateSinceNanos < MAX_NANOS;
    }
}
