package io.myriad.store.raft;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft configuration: voters and learners. The leader changes it step by step to match the cluster's list of
 * members.
 *
 * <p>JRaft's peers are named by member ID, so a member keeps its role when its address changes.
 */
public final class RaftGroup {

    /** JRaft requires a port; it is not used. */
    private static final int NO_PORT = 1;
    private static final int CHECKS_IN_ELECTION_TIMEOUT = 4;
    private static final Logger log = LoggerFactory.getLogger(RaftGroup.class);

    private final NodeImpl node;
    private final long self;
    private boolean changing;
    private volatile boolean soleVoter;
    private volatile List<Endpoint> others = List.of();
    private @Nullable RepeatedTimer electionTimer;

    RaftGroup(NodeImpl node, long self) {
        this.node = node;
        this.self = self;
    }

    /** The JRaft peer of a member ID. */
    static PeerId peerOf(long id) {
        return new PeerId(Long.toHexString(id), NO_PORT);
    }

    /** The member ID of a JRaft peer; 0 for none. */
    static long idOf(@Nullable PeerId peer) {
        return peer == null || peer.isEmpty() ? 0 : Long.parseUnsignedLong(peer.getIp(), 16);
    }

    private ConfigurationChange now() {
        Configuration configuration = node.getCurrentConf();
        if (configuration == null) {
            return new ConfigurationChange(Set.of(), Set.of()); // the log is still being opened
        }
        return new ConfigurationChange(ids(configuration.listPeers()), ids(configuration.listLearners()));
    }

    private static TreeSet<Long> ids(List<PeerId> peers) {
        TreeSet<Long> ids = new TreeSet<>();
        peers.forEach(peer -> ids.add(idOf(peer)));
        return ids;
    }

    /** Whether this member is the only voter and no configuration change is in progress, so that no other can lead. */
    public boolean isSoleVoter() {
        return soleVoter;
    }

    /** Whether a member is a voter. */
    public boolean isVoter(long id) {
        return now().voters().contains(id);
    }

    /** The IDs of the voters, except for this member. */
    public List<Long> otherVoters() {
        return now().voters().stream().filter(voter -> voter != self).toList();
    }

    /** Returns the number of voters with an ID lower than {@code id}, not counting the failed member {@code gone}. */
    long votersBefore(long id, long gone) {
        return now().voters().stream().filter(voter -> voter < id && voter != gone).count();
    }

    /**
     * Whether a member is no longer in the Raft configuration and no change in progress needs its vote. Only valid on
     * the leader: when it starts to lead, any earlier change has been committed.
     */
    public synchronized boolean isWithout(long id) {
        ConfigurationChange now = now();
        return !changing && !now.voters().contains(id) && !now.learners().contains(id);
    }

    /** The JRaft endpoints of the other members. */
    List<Endpoint> others() {
        return others;
    }

    /** Updates the cached configuration. */
    synchronized void refresh() {
        ConfigurationChange now = now();
        others = Stream.concat(now.voters().stream(), now.learners().stream()).filter(id -> id != self)
                .map(id -> peerOf(id).getEndpoint()).toList();
        soleVoter = !changing && now.voters().size() == 1 && now.voters().contains(self);
    }

    /**
     * Starts the next configuration change towards the given members, unless one is in progress. For the leader; any
     * thread.
     *
     * @param connected whether a member is connected
     * @param done called on any thread when the change has succeeded; not called if there was none
     */
    public void follow(Collection<Long> voters, Collection<Long> learners, LongPredicate connected, Runnable done) {
        ConfigurationChange next;
        synchronized (this) {
            next = changing ? null : ConfigurationChange.next(now(), voters, learners, connected);
            if (next == null) {
                return;
            }
            changing = true;
            soleVoter = false;
        }
        Configuration configuration = new Configuration(next.voters().stream().map(RaftGroup::peerOf).toList(),
                next.learners().stream().map(RaftGroup::peerOf).toList());
        try {
            node.changePeers(configuration, status -> {
                ended();
                if (status.isOk()) {
                    log.info("Raft configuration changed to {}", configuration);
                    done.run();
                } else {
                    log.info("Raft configuration change to {} failed, retrying: {}", configuration,
                            status.getErrorMsg());
                }
            });
        } catch (RuntimeException e) {
            ended();
            throw e;
        }
    }

    /** Whether a configuration change is in progress. */
    public synchronized boolean isChanging() { return changing; }

    private synchronized void ended() {
        changing = false;
        refresh();
    }

    /**
     * Ensures that this member campaigns when the leader is silent. JRaft 1.4 does not start the election timer of a
     * learner, nor when it is promoted, until the term changes. If all voters but the leader were promoted that way, no
     * one would replace a failed leader.
     *
     * <p>JRaft checks for a silent leader only once per one or two election timeouts, so it takes up to three to detect
     * a failure. This checks more often.
     *
     * @param receivingSnapshot suspends the check: the member cannot campaign then, and one late heartbeat would make
     *         JRaft cancel the download
     */
    public void watchLeader(boolean receivingSnapshot) {
        if (receivingSnapshot) {
            electionTimerOf(node).stop();
            return;
        }
        if (!isVoter(self)) {
            return;
        }
        RepeatedTimer timer = electionTimer;
        if (timer == null) {
            timer = electionTimerOf(node);
            timer.reset(node.getOptions().getElectionTimeoutMs() / CHECKS_IN_ELECTION_TIMEOUT);
            electionTimer = timer;
        }
        timer.start();
    }

    private static RepeatedTimer electionTimerOf(NodeImpl node) {
        try {
            var field = NodeImpl.class.getDeclaredField("electionTimer");
            field.setAccessible(true);
            return (RepeatedTimer) field.get(node);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of JRaft: no election timer", e);
        }
    }
}
