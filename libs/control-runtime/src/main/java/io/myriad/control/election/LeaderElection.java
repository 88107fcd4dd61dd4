package io.myriad.control.election;

import java.time.Duration;

import io.myriad.flags.InvalidFlagException;

/**
 * The leader election settings of a component.
 *
 * @param enabled whether leader election is enabled; unnecessary for a single replica
 * @param namespace the Lease's namespace
 * @param name the Lease's name
 * @param leaseDuration how long candidates wait after the last observed renewal before they take over
 * @param renewDeadline how long after its last renewal the leader stops acting as leader
 * @param retryPeriod the interval between renewals, and between attempts to acquire the lease
 */
public record LeaderElection(boolean enabled, String namespace, String name, Duration leaseDuration,
        Duration renewDeadline, Duration retryPeriod) {
    private static final String LEASE = "--leader-elect-lease-duration";
    private static final String RENEW = "--leader-elect-renew-deadline";
    private static final String RETRY = "--leader-elect-retry-period";

    /** @throws InvalidFlagException if the election is enabled and its durations do not fit together */
    public LeaderElection {
        if (enabled && leaseDuration.compareTo(renewDeadline) <= 0) {
            throw new InvalidFlagException(LEASE + " must be longer than " + RENEW);
        }
        if (enabled && renewDeadline.toMillis() * 10 <= retryPeriod.toMillis() * 12) {
            throw new InvalidFlagException(RENEW + " must be longer than 1.2 times " + RETRY);
        }
    }

    /**
     * Returns the election options for one replica.
     *
     * @param identity the replica's identity
     * @param callTimeoutMillis the timeout of one API request
     */
    public ElectionOptions times(String identity, long callTimeoutMillis) {
        return new ElectionOptions(identity, leaseDuration.toMillis(), renewDeadline.toMillis(), retryPeriod.toMillis(),
                callTimeoutMillis);
    }
}
