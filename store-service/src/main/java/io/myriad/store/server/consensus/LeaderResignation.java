package io.myriad.store.server.consensus;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.raft.JRaftLog;
import io.myriad.store.raft.RaftTiming;
import io.myriad.store.raft.ReplicatedLog.Leadership;

/** Hands leadership over before a member stops, so that no entry is lost and no election timeout passes. */
public final class LeaderResignation {

    /** Number of election timeouts after which the member stops anyway. JRaft abandons a transfer after one. */
    private static final int MAX_ELECTION_TIMEOUTS = 5;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Logger log = LoggerFactory.getLogger(LeaderResignation.class);

    private final JRaftLog raftLog;
    private final LongPredicate connected;
    private final long electionNanos;

    /** The predicate tells whether there is a connection to a member. */
    public LeaderResignation(JRaftLog raftLog, LongPredicate connected, RaftTiming timing) {
        this.raftLog = raftLog;
        this.connected = connected;
        this.electionNanos = TimeUnit.MILLISECONDS.toNanos(timing.electionMillis());
    }

    /** If this member leads, blocks until another does. Returns early if no other voter can take over. */
    public void resign() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + MAX_ELECTION_TIMEOUTS * electionNanos;
        while (raftLog.leadership().local() && !raftLog.group().isSoleVoter()) {
            Leadership before = raftLog.leadership();
            long successor = successor();
            if (successor == 0 || System.nanoTime() - deadlineNanos >= 0) {
                log.info("Stopping as the leader: no other voter takes over");
                return;
            }
            if (raftLog.transferLeadership(successor)) {
                log.info("Transferring leadership to {} before stopping", Long.toHexString(successor));
                awaitLeader(before, successor, deadlineNanos);
            } else {
                TimeUnit.NANOSECONDS.sleep(POLL_NANOS); // the configuration is being changed
            }
        }
    }

    /** Waits until the transfer has ended, after which this member may lead again in the same term. */
    private void awaitLeader(Leadership before, long successor, long deadlineNanos) throws InterruptedException {
        boolean begun = false;
        while (connected.test(successor) && System.nanoTime() - deadlineNanos < 0) {
            Leadership now = raftLog.leadership();
            begun |= !now.equals(before);
            if (begun && now.known()) {
                return;
            }
            TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
        }
    }

    /**
     * Returns the responding voter that has applied the most, since a new leader accepts writes only when it has applied
     * its whole log; 0 if there is none.
     */
    private long successor() throws InterruptedException {
        List<Long> voters = raftLog.group().otherVoters();
        Map<Long, Long> applied = new ConcurrentHashMap<>();
        CountDownLatch responses = new CountDownLatch(voters.size());
        for (long voter : voters) {
            raftLog.ask(voter, PeerRequests.APPLIED, new byte[0], response -> {
                if (response != null && response.length == Long.BYTES) {
                    applied.put(voter, ByteBuffer.wrap(response).getLong());
                }
                responses.countDown();
            });
        }
        var _ = responses.await(2 * electionNanos, TimeUnit.NANOSECONDS);
        return applied.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey).orElse(0L);
    }
}
