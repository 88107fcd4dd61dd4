package io.myriad.control.election;

/**
 * The timing of leader election, from upstream's {@code --leader-elect-*} flags.
 *
 * @param identity this candidate's identity, unique to this run of the process
 * @param leaseDurationMillis how long candidates wait after the last observed renewal before they take over; in whole
 *         seconds
 * @param renewDeadlineMillis how long after its last renewal the leader stops acting as leader
 * @param retryPeriodMillis the interval between renewals, and between attempts to acquire the lease
 * @param callTimeoutMillis the timeout of one API request
 */
public record ElectionOptions(String identity, long leaseDurationMillis, long renewDeadlineMillis,
        long retryPeriodMillis, long callTimeoutMillis) {
    public ElectionOptions {
        if (identity.isEmpty()) {
            throw new IllegalArgumentException("leader election needs an identity");
        }
        if (leaseDurationMillis < 1000 || leaseDurationMillis <= renewDeadlineMillis) {
            throw new IllegalArgumentException("lease duration must be at least 1s and longer than the renew deadline");
        }
        if (renewDeadlineMillis * 10 <= retryPeriodMillis * 12 || retryPeriodMillis <= 0) {
            throw new IllegalArgumentException("renew deadline must be longer than 1.2 times the retry period");
        }
    }

    /** Returns upstream's defaults: lease duration 15 s, renew deadline 10 s, retry period 2 s. */
    public static ElectionOptions of(String identity) {
        return new ElectionOptions(identity, 15_000, 10_000, 2_000, 2_500);
    }
}
