package io.myriad.store.raft;

import java.util.function.BooleanSupplier;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;

/**
 * Handles vote requests, and makes a leader refuse pre-votes. JRaft's leader grants one whenever its slowest follower
 * has been silent for a while, so that a member that was paused or restarted could depose it with its own vote.
 */
final class VoteProcessor extends RequestVoteRequestProcessor {

    private final BooleanSupplier failed;

    /** @param failed whether the log could not be read or written, so that any candidate may have seemed up to date */
    VoteProcessor(BooleanSupplier failed) {
        super(null);
        this.failed = failed;
    }

    @Override
    public Message processRequest0(RaftServerService node, RequestVoteRequest request, RpcRequestClosure done) {
        Message response = super.processRequest0(node, request, done);
        return response instanceof RequestVoteResponse vote
                && (failed.getAsBoolean() || (request.getPreVote() && ((Node) node).isLeader()))
                        ? vote.toBuilder().setGranted(false).build()
                        : response;
    }
}
