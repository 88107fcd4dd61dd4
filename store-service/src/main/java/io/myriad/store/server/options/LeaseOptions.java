package io.myriad.store.server.options;

import java.time.Duration;

/**
 * How leases end.
 *
 * @param checkpointNanos after how long it is written down what long leases have left; 0: never
 * @param endFirst whether the end of a lease is still taken when so much waits that other writes are refused
 */
public record LeaseOptions(long checkpointNanos, boolean endFirst) {
    public static LeaseOptions of(FeatureGates gates, Duration checkpointInterval) {
        return new LeaseOptions(gates.isOn("LeaseCheckpoint") ? checkpointInterval.toNanos() : 0,
                gates.isOn("PriorityRequest"));
    }
}
