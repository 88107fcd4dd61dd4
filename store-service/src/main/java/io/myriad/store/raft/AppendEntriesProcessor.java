package io.myriad.store.raft;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.impl.core.NodeRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * Passes AppendEntries requests of a leader, including heartbeats, to this member's node. {@link PeerTransport} calls
 * it with entries in the order received, on one thread.
 *
 * <p>It replaces JRaft's processor, which uses a thread for each pair of members and joins it when a connection
 * closes. That blocks the thread that reads from all members for up to 15 seconds while it holds a lock that the
 * joined thread may need. JRaft's processor also reorders responses, which the leader does itself.
 */
final class AppendEntriesProcessor extends NodeRequestProcessor<AppendEntriesRequest> {

    /** How long entries wait for a busy member before they are rejected, and sent again later. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final LongPredicate refused;
    private final BooleanSupplier busy;

    /**
     * @param refused tests whether entries from a member ID must be rejected
     * @param busy whether applying or checkpointing has fallen behind
     */
    AppendEntriesProcessor(LongPredicate refused, BooleanSupplier busy) {
        super(null, AppendEntriesResponse.getDefaultInstance());
        this.refused = refused;
        this.busy = busy;
    }

    /**
     * Slows down a catch-up, whose entries would otherwise fill the heap. They are committed, so no write waits for
     * them. Returns false if the member stays busy.
     */
    private boolean admit(AppendEntriesRequest request) {
        int count = request.getEntriesCount();
        boolean catchingUp = count > 0 && request.getPrevLogIndex() + count < request.getCommittedIndex();
        long start = System.nanoTime();
        while (catchingUp && busy.getAsBoolean()) {
            if (System.nanoTime() - start > MAX_WAIT_NANOS) {
                return false;
            }
            LockSupport.parkNanos(this, POLL_NANOS);
        }
        return true;
    }

    @Override
    protected @Nullable Message processRequest0(RaftServerService node, AppendEntriesRequest request,
            RpcRequestClosure done) {
        if (!admit(request)) {
            return RpcFactoryHelper.responseFactory().newResponse(defaultResp(), RaftError.EBUSY,
                    "applying earlier entries");
        }
        PeerId leader = new PeerId();
        return leader.parse(request.getServerId()) && refused.test(RaftGroup.idOf(leader))
                ? RpcFactoryHelper.responseFactory().newResponse(defaultResp(), RaftError.EPERM,
                        "%s was removed from the cluster", leader)
                : node.handleAppendEntriesRequest(request, done);
    }

    @Override
    protected String getPeerId(AppendEntriesRequest request) {
        return request.getPeerId();
    }

    @Override
    protected String getGroupId(AppendEntriesRequest request) {
        return request.getGroupId();
    }

    @Override
    public String interest() {
        return AppendEntriesRequest.class.getName();
    }
}
