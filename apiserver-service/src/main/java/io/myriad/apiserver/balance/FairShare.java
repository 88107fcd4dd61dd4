package io.myriad.apiserver.balance;

import java.util.List;

/**
 * Computes how many connections a server sheds in each round. It sheds half of its surplus, because the other servers'
 * counts are a few seconds old and clients pick their next server at random.
 *
 * <p>Clients that know only one address reconnect to the same server; exponential backoff limits how often they are
 * disturbed.
 */
final class FairShare {
    /** The percentage by which a server may exceed its fair share. */
    private static final int TOLERANCE_PERCENT = 3;
    /** A smaller surplus is not worth the TLS handshakes. */
    private static final int SURPLUS_MIN = 4;
    /**
     * Fewer connections in total are mostly the control plane's own. Each of its clients moves with all its connections
     * and up to thousands of watches, which costs more than the imbalance.
     */
    private static final int CONNECTIONS_MIN = 64;
    private static final int BACKOFF_MAX_ROUNDS = 60;
    /** The unsuccessful rounds before backing off. Connections shed by other servers can mask success for a while. */
    private static final int FAILURES_MIN = 3;

    private int surplusBefore = Integer.MAX_VALUE;
    private int failures;
    private int pause = 1;
    private int roundsLeft;

    /**
     * Runs one round.
     *
     * @param own the connection count of this server
     * @param others the connection count of each other server
     * @return the number of connections to shed now
     */
    int surplus(int own, List<Integer> others) {
        int all = own + others.stream().mapToInt(Integer::intValue).sum();
        int share = Math.ceilDiv(all, others.size() + 1);
        int surplus = own - share;
        if (all < CONNECTIONS_MIN || surplus < SURPLUS_MIN || surplus * 100L <= (long) share * TOLERANCE_PERCENT) {
            surplusBefore = Integer.MAX_VALUE;
            failures = 0;
            roundsLeft = 0;
            return 0;
        }
        if (roundsLeft > 0) {
            roundsLeft--;
            return 0;
        }
        failures = surplus < surplusBefore ? 0 : failures + 1;
        pause = failures < FAILURES_MIN ? 1 : Math.min(2 * pause, BACKOFF_MAX_ROUNDS);
        roundsLeft = pause - 1;
        surplusBefore = surplus;
        return Math.ceilDiv(surplus, 2);
    }
}
