package io.myriad.control.election;

import java.time.Duration;

import io.myriad.flags.InvalidFlagException;

/**
 * How replicas of a component elect a leader.
 *
 * @param enabled whether they do; false where there is nobody to compete with
 * @param namespace where the Lease is
 * @param name the Lease's name
 * @param leaseDuration how long others wait after the last renewal they saw before they take over
 * @param renewDeadline how long after its last renewal a leader stops acting as one
 * @param retryPeriod between renewals, and between looks at somebody else's lease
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
     * The times for one replica.
     *
     * @param identity who it is
     * @param callTimeoutMillis how long one call may take
     */
    public ElectionOptions times(String identity, long callTimeoutMillis) {
        return new ElectionOptions(identity, leaseDuration.toMillis(), renewDeadline.toMillis(), retryPeriod.toMillis(),
                callTimeoutMillis);
    }
}
