package io.myriad.store.raft;

import java.nio.ByteBuffer;
import java.util.function.Supplier;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;

import io.myriad.store.raft.ReplicatedLog.Leadership;

/**
 * Tells followers about a new commit index as soon as the leader has no more entries to send. Otherwise they would
 * learn it with the next heartbeat, and writes proposed through a follower, linearizable reads and watchers there
 * would wait for it. The notice is a single message without a response, sent after the entries.
 */
final class CommitNotice {

    /** The message type. The body is the term and index of the last committed entry. */
    static final byte KIND = 9;

    private final NodeImpl node;
    private final RaftGroup group;
    private final PeerTransport transport;

    CommitNotice(NodeImpl node, RaftGroup group, PeerTransport transport) {
        this.node = node;
        this.group = group;
        this.transport = transport;
    }

    /**
     * Notifies the other members of the last applied entry. Does nothing if this member is not the leader or has more
     * entries to send.
     */
    void send(Leadership leadership, long term, long index) {
        if (!leadership.local() || leadership.term() != term || group.others().isEmpty() || lastIndex() != index) {
            return;
        }
        byte[] newest = ByteBuffer.allocate(2 * Long.BYTES).putLong(term).putLong(index).array();
        for (Endpoint other : group.others()) {
            PeerConnection connection = transport.connection(other, false);
            if (connection != null) {
                connection.tell(KIND, newest);
            }
        }
    }

    /** Handles a commit notice from the leader, after the entries received before it. Called on the event loop. */
    void receive(byte[] body, Supplier<Leadership> leadership) {
        ByteBuffer newest = ByteBuffer.wrap(body);
        long term = newest.getLong();
        long index = newest.getLong();
        transport.afterEntries(() -> learn(term, index, leadership.get()));
    }

    private void learn(long term, long index, Leadership leadership) {
        if (leadership.local() || leadership.term() != term || lastIndex() < index) {
            return; // The notice is from an old leader, or the entry has not arrived yet and will bring the commit index with it.
        }
        // Pass it to JRaft as an empty AppendEntries request after that entry, so that the usual log matching check
        // applies.
        node.handleAppendEntriesRequest(AppendEntriesRequest.newBuilder().setGroupId(node.getGroupId())
                .setServerId(RaftGroup.peerOf(leadership.leaderId()).toString())
                .setPeerId(node.getNodeId().getPeerId().toString()).setTerm(term).setPrevLogIndex(index)
                .setPrevLogTerm(term).setCommittedIndex(index).build(), null);
    }

    /** Returns the index of the last entry in the local log, committed or not. */
    private long lastIndex() {
        try {
            return node.getLastLogIndex();
        } catch (IllegalStateException e) {
            return -1;
        }
    }
}
