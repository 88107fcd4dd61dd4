package io.myriad.store.raft;

import java.util.concurrent.TimeUnit;

import io.myriad.flags.InvalidFlagException;

/**
 * Heartbeat interval and election timeout.
 *
 * @param electionMillis election timeout
 * @param heartbeatMillis heartbeat interval
 */
public record RaftTiming(int electionMillis, int heartbeatMillis) {

    /** etcd's defaults. */
    public static final RaftTiming STANDARD = new RaftTiming(1000, 100);

    private static final int REQUEST_MILLIS = 5000;

    /** Returns the request timeout. As in etcd, it is 5 s plus two election timeouts. */
    public long requestTimeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(REQUEST_MILLIS + 2L * electionMillis);
    }

    /**
     * Validates the timing that flags set.
     *
     * @param explicit whether the heartbeat interval was set; the default is shortened to fit the election timeout
     */
    public static RaftTiming of(int election, int heartbeatInterval, boolean explicit) {
        int heartbeat = explicit ? heartbeatInterval : Math.min(heartbeatInterval, election / 5);
        if (5 * heartbeat > election) {
            throw new InvalidFlagException("--election-timeout[" + election
                    + "ms] should be at least as 5 times as --heartbeat-interval[" + heartbeat + "ms]");
        }
        return new RaftTiming(election, heartbeat);
    }
}
