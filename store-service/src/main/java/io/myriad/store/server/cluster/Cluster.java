package io.myriad.store.server.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.Member;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.raft.JRaftLog;
import io.myriad.store.raft.PeerTransport;
import io.myriad.store.raft.snapshot.LogRetention;
import io.myriad.store.server.consensus.PeerRequests;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.Membership;

/**
 * This member's view of the cluster. When the list of members changes, it updates the Raft configuration, peer
 * addresses and members file, and stops this member if it was removed.
 */
public final class Cluster {

    /** The reason with which a removed member stops; the text is etcd's. */
    static final String REMOVED_TEXT = "the member has been permanently removed from the cluster";

    /**
     * Interval, in ticks, at which a member asks the others whether it was removed; it asks at every tick if it is not
     * in the member list. It also asks while it has a leader, which may have been removed too.
     */
    private static final int REMOVAL_CHECK_TICKS = 8;
    private static final Logger log = LoggerFactory.getLogger(Cluster.class);

    private final long clusterId;
    private final long self;
    private final DataFormat format;
    private final JRaftLog raftLog;
    private final LogRetention progress;
    private final @Nullable PeerTransport peers;
    private final Supplier<Membership> state;
    private final MembersFile file;
    private final Consumer<String> end;
    private final Consumer<Membership> begin;
    private final Membership last;
    private volatile @Nullable Membership seen;
    private volatile boolean learner;
    private volatile boolean removed;
    private int ticks;

    /**
     * @param last the members known before this process started
     * @param state the members according to the log
     * @param begin proposes the initial members
     * @param end called once when this member was removed
     */
    public Cluster(Bootstrap bootstrap, Membership last, JRaftLog raftLog, LogRetention progress,
            @Nullable PeerTransport peers,
            Supplier<Membership> state, MembersFile file, Consumer<Membership> begin, Consumer<String> end) {
        this.clusterId = bootstrap.clusterId();
        this.self = bootstrap.self().id();
        this.format = bootstrap.format();
        this.last = last;
        this.learner = last.isLearner(self);
        this.raftLog = raftLog;
        this.progress = progress;
        this.peers = peers;
        this.state = state;
        this.file = file;
        this.begin = begin;
        this.end = end;
        locate(last);
    }

    /** The members as of the applied index, or the initial ones before the log has any. */
    public Membership current() {
        Membership current = state.get();
        return current.known() ? current : current.begin(last.list());
    }

    /** The IDs of the other members. */
    public List<Long> others() {
        return current().list().stream().map(Member::getID).filter(id -> id != self).toList();
    }

    /** Whether the members are in the log, so that they can be changed. */
    boolean isKnown() {
        return state.get().known();
    }

    /** Whether this member is a learner; checked for each client request. */
    public boolean isLearner() {
        return learner;
    }

    /** Whether a member is connected. */
    public boolean isConnected(long id) {
        return id == self || peers != null && peers.isConnected(id);
    }

    /** Whether this member has a peer transport, without which no member can be added. */
    boolean canGrow() {
        return peers != null;
    }

    /** Handles changes of the list of members. Called by the apply thread. */
    public void onApplied() {
        Membership now = state.get();
        if (now == seen || !now.known()) {
            return;
        }
        seen = now;
        // Keep the role if this member is not listed: a new member replays entries from before it was added, and a
        // removed one keeps its last role.
        if (now.get(self) != null) {
            learner = now.isLearner(self);
        }
        locate(now);
        try {
            file.write(now);
        } catch (IOException e) {
            log.error("Failed to save cluster members: {}", e.toString());
        }
        Thread.ofVirtual().name("store-members").start(this::follow);
    }

    private void locate(Membership membership) {
        if (peers == null) {
            return;
        }
        for (Member member : membership.list()) {
            if (member.getID() != self && member.getPeerURLsCount() > 0) {
                URI url = URI.create(member.getPeerURLs(0));
                peers.locate(member.getID(), InetSocketAddress.createUnresolved(url.getHost(), url.getPort()));
            }
        }
    }

    /** Runs the periodic membership checks. To be called every few hundred milliseconds. */
    public void doWork() {
        if (!raftLog.leadership().local()) {
            raftLog.group().watchLeader(raftLog.snapshotProgress() != null);
        }
        if (ticks++ % REMOVAL_CHECK_TICKS == 0 || state.get().removed().contains(self)) {
            askWhetherRemoved();
        }
        if (raftLog.leadership().local() && raftLog.group().isChanging()) {
            // JRaft 1.4 checks whether a new voter has caught up only when it acknowledges an entry, so propose a
            // no-op.
            begin.accept(last);
        }
        follow();
    }

    /** On the leader: updates the Raft configuration to match the members. */
    private void follow() {
        if (!raftLog.leadership().local()) {
            return;
        }
        Membership now = state.get();
        if (!now.known()) {
            begin.accept(last);
        } else {
            List<Long> voters = new ArrayList<>();
            List<Long> learners = new ArrayList<>(ids(now.learners()));
            ids(now.voters()).forEach(id -> (awaitsSnapshot(id) ? learners : voters).add(id));
            raftLog.group().follow(voters, learners, this::isConnected, this::follow);
        }
    }

    /**
     * Whether a new voter still needs its first snapshot, which it receives as a learner. JRaft would cancel the
     * transfer to a new voter whenever its response to a heartbeat is late.
     */
    private boolean awaitsSnapshot(long id) {
        return !raftLog.group().isVoter(id) && raftLog.snapshotIndex() > 0 && progress.appliedIndex(id) == 0
                && isConnected(id);
    }

    private static List<Long> ids(List<Member> members) {
        return members.stream().map(Member::getID).toList();
    }

    /**
     * Asks the other members whether this member's removal is complete. It must not stop as soon as it leaves the
     * member list: the Raft configuration change that follows needs a quorum of the previous voters, which in a cluster
     * of two includes this member. The leader knows when that change is committed.
     */
    private void askWhetherRemoved() {
        byte[] request = ByteBuffer.allocate(Long.BYTES).putLong(self).array();
        for (Member member : current().list()) {
            if (member.getID() != self) {
                raftLog.ask(member.getID(), PeerRequests.REMOVED, request, answer -> {
                    if (answer != null && answer.length == 1 && answer[0] == 1) {
                        removed();
                    }
                });
            }
        }
    }

    private synchronized void removed() {
        if (removed) {
            return;
        }
        removed = true;
        log.error("{}; remove its data directory before adding it again", REMOVED_TEXT);
        try {
            // Other members may report the removal before it reaches this member's log.
            file.write(current().without(self));
        } catch (IOException e) {
            log.error("Failed to save cluster members: {}", e.toString());
        }
        Thread.ofVirtual().name("store-removed").start(() -> end.accept(REMOVED_TEXT));
    }

    /** Handles {@code PeerRequests.REMOVED}: whether a member was removed and its vote is no longer needed. */
    public byte[] answerWhetherRemoved(byte[] request) {
        boolean out = false;
        if (request.length == Long.BYTES && raftLog.leadership().local()) {
            long id = ByteBuffer.wrap(request).getLong();
            out = state.get().removed().contains(id) && raftLog.group().isWithout(id);
        }
        return new byte[]{(byte) (out ? 1 : 0)};
    }

    /** Handles {@link PeerTransport#MEMBERS}: returns the member list, with the cluster ID in the header. */
    public byte[] answerMembers() {
        return ClusterView.newBuilder().setFormat(format.current())
                .setHeader(ResponseHeader.newBuilder().setClusterId(clusterId).setMemberId(self))
                .addAllMembers(current().list()).build().toByteArray();
    }
}
