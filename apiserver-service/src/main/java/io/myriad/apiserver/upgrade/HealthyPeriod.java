package io.myriad.apiserver.upgrade;

import java.time.Duration;
import java.util.Map;

/** Measures for how long the control plane has been healthy without interruption, from periodic observations. */
final class HealthyPeriod {
    private Map<String, Long> leases = Map.of();
    private boolean running;
    private long sinceNanos;

    /**
     * Adds an observation, and returns the length of the current period.
     *
     * @param healthy whether this server and all store members are healthy
     * @param leaseRevisions the revision of each leader's Lease. One that is unchanged or gone has lost its leader
     */
    Duration observe(long nowNanos, boolean healthy, Map<String, Long> leaseRevisions) {
        boolean renewed = leases.entrySet().stream()
                .allMatch(last -> leaseRevisions.getOrDefault(last.getKey(), 0L) > last.getValue());
        leases = leaseRevisions;
        if (!running || !healthy || !renewed) {
            sinceNanos = nowNanos;
        }
        running = healthy && renewed;
        return Duration.ofNanos(nowNanos - sinceNanos);
    }

    /** Ends the current period, because the health is unknown. */
    void interrupt() {
        running = false;
    }
}
