package io.myriad.store.raft;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader's process has ended, instead of an election timeout later. The operating
 * system reports it: the connection is closed, and a new one is refused.
 *
 * <p>This only triggers JRaft's pre-vote. Other members agree if they have lost the leader too, so a member that a
 * firewall separates from the leader does not disturb the cluster. Members start one after the other to avoid split
 * votes.
 */
final class LeaderFailureDetector {

    /** Delay between the campaigns of successive members: long enough for a vote that both sides sync to disk. */
    private static final long TURN_MILLIS = 200;
    /** Delay before the first member campaigns, so that the others detect the failure too. */
    private static final long FIRST_TURN_MILLIS = 20;
    private static final Logger log = LoggerFactory.getLogger(LeaderFailureDetector.class);
    private static final VarHandle LEADER_HEARD_MILLIS;
    private static final MethodHandle CAMPAIGN;

    static {
        try {
            // JRaft has no API to report that the leader has failed.
            MethodHandles.Lookup node = MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup());
            LEADER_HEARD_MILLIS = node.findVarHandle(NodeImpl.class, "lastLeaderTimestamp", long.class);
            CAMPAIGN = node.findVirtual(NodeImpl.class, "handleElectionTimeout",
                    MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final NodeImpl node;
    private final RaftGroup group;
    private final long self;

    LeaderFailureDetector(NodeImpl node, RaftGroup group, long self) {
        this.node = node;
        this.group = group;
        this.self = self;
    }

    /** Called on any thread when a member that was connected refuses connections. */
    void refused(Endpoint member) {
        long leader = RaftGroup.idOf(node.getLeaderId());
        if (leader == 0 || leader == self || !RaftGroup.peerOf(leader).getEndpoint().equals(member)) {
            return;
        }
        log.info("Leader {} refuses connections, starting an election", Long.toHexString(leader));
        LEADER_HEARD_MILLIS.setVolatile(node, Utils.monotonicMs() - node.getOptions().getElectionTimeoutMs());
        if (group.isVoter(self)) {
            CompletableFuture.delayedExecutor(FIRST_TURN_MILLIS + TURN_MILLIS * group.votersBefore(self, leader),
                    TimeUnit.MILLISECONDS).execute(this::campaign);
        }
    }

    /** Starts a pre-vote, unless there is a new leader or an election in progress. */
    private void campaign() {
        try {
            CAMPAIGN.invokeExact(node);
        } catch (Throwable e) {
            log.warn("Failed to start an election, waiting for the election timeout: {}", e.toString());
        }
    }
}
