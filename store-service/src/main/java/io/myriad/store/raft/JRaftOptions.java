package io.myriad.store.raft;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import org.jspecify.annotations.Nullable;

/** JRaft's options for a member, with its transport. */
final class JRaftOptions extends NodeOptions {

    /**
     * Timeout of an InstallSnapshot request, effectively unlimited: a follower responds only when it has received the
     * whole snapshot. Other requests detect whether it is alive.
     */
    private static final int SNAPSHOT_TIMEOUT_MILLIS = (int) TimeUnit.DAYS.toMillis(1);
    private static final int EVENT_RING_SIZE = 1024;
    /** Unanswered requests per follower. Heartbeats wait behind them, and the leader holds them in memory. */
    private static final int MAX_REQUESTS_IN_FLIGHT = 8;
    /** Size above which a request takes no further entry. */
    private static final int REQUEST_BYTES = 1 << 20;
    /** Election timeouts without a response from a quorum after which a leader steps down. */
    private static final int STEP_DOWN_TIMEOUTS = 3;

    private final @Nullable PeerTransport transport;

    JRaftOptions(Path directory, ReplicationOptions replication, @Nullable PeerTransport transport) {
        this.transport = transport;
        RaftTiming timing = replication.timing();
        RaftOptions raft = getRaftOptions();
        raft.setSync(replication.sync());
        raft.setSyncMeta(replication.sync());
        raft.setDisruptorBufferSize(EVENT_RING_SIZE);
        raft.setMaxBodySize(REQUEST_BYTES);
        raft.setMaxReplicatorInflightMsgs(MAX_REQUESTS_IN_FLIGHT);
        raft.setElectionHeartbeatFactor(timing.electionMillis() / timing.heartbeatMillis());
        raft.setMaxAppendBufferSize(4 << 20);
        // Randomizes the election timeout. Together with the check interval, a dead leader is detected in less than two
        // election timeouts.
        raft.setMaxElectionDelayMs(Math.max(1, timing.electionMillis() / 2));
        setElectionTimeoutMs(timing.electionMillis());
        setLogUri(directory.resolve(JRaftLog.LOG_DIRECTORY).toString());
        setRaftMetaUri(directory.resolve(JRaftLog.META_DIRECTORY).toString());
        setSnapshotUri(directory.resolve(JRaftLog.SNAPSHOT_DIRECTORY).toString());
        setSnapshotIntervalSecs(0);
        setRpcInstallSnapshotTimeout(SNAPSHOT_TIMEOUT_MILLIS);
        setDisableCli(true);
        setTimerPoolSize(1);
        setRpcProcessorThreadPoolSize(2);
    }

    @Nullable
    PeerTransport transport() {
        return transport;
    }

    /**
     * JRaft's leader would step down before any follower misses it, to make reads under a lease safe. Reads here always
     * consult a quorum, so slow responses need not cause an election.
     */
    @Override
    public int getLeaderLeaseTimeoutMs() { return STEP_DOWN_TIMEOUTS * getElectionTimeoutMs(); }
}
