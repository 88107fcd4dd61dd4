package io.myriad.store.lease;

/**
 * The remaining TTL of a lease, as stored in a lease checkpoint.
 *
 * @param leaseId the lease ID
 * @param seconds the remaining TTL, rounded up; 0 resets the checkpoint, so that the lease has its full TTL
 */
public record RemainingTime(long leaseId, long seconds) {}
