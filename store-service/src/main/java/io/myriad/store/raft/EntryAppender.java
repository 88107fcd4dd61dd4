package io.myriad.store.raft;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.Task;
import org.jspecify.annotations.Nullable;

import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.raft.ReplicatedLog.Leadership;
import io.myriad.store.raft.ReplicatedLog.Outcome;

/** Appends entries to the leader's log: directly on the leader, and by a request to it on other members. */
final class EntryAppender {

    /** The peer request that forwards a term and an entry for it. */
    static final byte APPEND_IN_TERM = 10;
    /** JRaft's error text for a proposal that was rejected before it was appended. */
    private static final String NOT_LEADER = "Is not leader.";
    private static final Outcome[] OUTCOMES = Outcome.values();

    private final NodeImpl node;
    private final RaftGroup group;
    private final @Nullable PeerTransport transport;

    EntryAppender(NodeImpl node, RaftGroup group, @Nullable PeerTransport transport) {
        this.node = node;
        this.group = group;
        this.transport = transport;
    }

    /** See {@link ReplicatedLog#append}. */
    void append(byte[] entry, long term, Leadership leader, Consumer<Outcome> callback) {
        if (!leader.known() || leader.term() != term) {
            callback.accept(Outcome.REJECTED);
        } else if (leader.local()) {
            appendHere(ByteBuffer.wrap(entry), term, callback);
        } else {
            forward(entry, leader, callback);
        }
    }

    /** Handles a forwarded entry. Its sender learns the result from its own log, not from the response. */
    @SuppressWarnings("EnumOrdinal") // The peer protocol fixes the order of the outcomes.
    void receive(byte[] body, Leadership leader, Consumer<byte[]> answer) {
        Consumer<Outcome> callback = outcome -> answer.accept(new byte[]{(byte) outcome.ordinal()});
        ByteBuffer entry = ByteBuffer.wrap(body);
        if (leader.local() && entry.getLong() == leader.term()) {
            appendHere(entry.slice(), leader.term(), callback);
        } else {
            callback.accept(Outcome.REJECTED);
        }
    }

    private void forward(byte[] entry, Leadership leader, Consumer<Outcome> callback) {
        PeerConnection connection = transport == null
                ? null
                : transport.connection(RaftGroup.peerOf(leader.leaderId()).getEndpoint(), true);
        if (connection == null) {
            callback.accept(Outcome.REJECTED);
        } else {
            byte[] body = ByteBuffer.allocate(Long.BYTES + entry.length).putLong(leader.term()).put(entry).array();
            connection.ask(APPEND_IN_TERM, body, answer -> callback.accept(outcomeOf(answer)),
                    JRaftLog.REQUEST_TIMEOUT_MILLIS);
        }
    }

    private static Outcome outcomeOf(byte @Nullable [] answer) {
        return answer == null || answer.length != 1 || answer[0] < 0 || answer[0] >= OUTCOMES.length
                ? Outcome.UNKNOWN
                : OUTCOMES[answer[0]];
    }

    private void appendHere(ByteBuffer entry, long expectedTerm, Consumer<Outcome> callback) {
        if (group.isSoleVoter()) {
            // The failpoint is hit although nothing is sent, as in etcd.
            Failpoint.RAFT_BEFORE_LEADER_SEND.hit();
        }
        Task task = new Task(entry, status -> callback.accept(outcomeOf(status)), expectedTerm);
        try {
            node.apply(task);
        } catch (IllegalStateException e) {
            // JRaft has already passed the error to the closure.
        }
    }

    private static Outcome outcomeOf(Status status) {
        return switch (status.getRaftError()) {
            case SUCCESS -> Outcome.ACCEPTED;
            // Rejected before the entry was appended: the queue is full, leadership is being transferred, or the node
            // is stopping.
            case EBUSY, ENODESHUTDOWN -> Outcome.REJECTED;
            // JRaft uses the same code when the leader steps down after appending the entry; the next leader may have
            // it.
            case EPERM -> NOT_LEADER.equals(status.getErrorMsg()) ? Outcome.REJECTED : Outcome.UNKNOWN;
            default -> Outcome.UNKNOWN;
        };
    }
}
