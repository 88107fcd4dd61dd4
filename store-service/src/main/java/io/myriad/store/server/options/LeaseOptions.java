package io.myriad.store.server.options;

import java.time.Duration;

/**
 * Lease options.
 *
 * @param checkpointNanos interval between checkpoints of the remaining TTL of long leases; 0 disables them
 * @param endFirst whether lease revocations are still accepted when the proposal queue is full
 */
public record LeaseOptions(long checkpointNanos, boolean endFirst) {
    public static LeaseOptions of(FeatureGates gates, Duration checkpointInterval) {
        return new LeaseOptions(gates.isOn("LeaseCheckpoint") ? checkpointInterval.toNanos() : 0,
                gates.isOn("PriorityRequest"));
    }
}
