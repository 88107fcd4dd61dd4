package io.myriad.store.raft;

import java.util.concurrent.TimeUnit;

import io.myriad.flags.Flags;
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

    private static final int MAX_ELECTION_MILLIS = 50_000;
    private static final int REQUEST_MILLIS = 5000;

    /** Returns the request timeout. As in etcd, it is 5 s plus two election timeouts. */
    public long requestTimeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(REQUEST_MILLIS + 2L * electionMillis);
    }

    /**
     * Reads the flags, with etcd's validation and error text. Unlike etcd, a short election timeout also shortens the
     * default heartbeat interval.
     */
    static RaftTiming of(Flags flags) {
        int election = flags.integer("--election-timeout", 10, MAX_ELECTION_MILLIS);
        int heartbeat = flags.integer("--heartbeat-interval", 1, MAX_ELECTION_MILLIS);
        if (!flags.isGiven("--heartbeat-interval")) {
            heartbeat = Math.min(heartbeat, election / 5);
        }
        if (5 * heartbeat > election) {
            throw new InvalidFlagException("--election-timeout[" + election
                    + "ms] should be at least as 5 times as --heartbeat-interval[" + heartbeat + "ms]");
        }
        return new RaftTiming(election, heartbeat);
    }
}
