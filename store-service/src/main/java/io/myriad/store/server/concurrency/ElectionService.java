package io.myriad.store.server.concurrency;

import java.util.Map;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.ServerServiceDefinition;

import io.myriad.store.api.DeleteRangeRequest;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.election.CampaignRequest;
import io.myriad.store.api.election.CampaignResponse;
import io.myriad.store.api.election.ElectionGrpc;
import io.myriad.store.api.election.LeaderKey;
import io.myriad.store.api.election.LeaderRequest;
import io.myriad.store.api.election.LeaderResponse;
import io.myriad.store.api.election.ProclaimRequest;
import io.myriad.store.api.election.ProclaimResponse;
import io.myriad.store.api.election.ResignRequest;
import io.myriad.store.api.election.ResignResponse;
import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.server.rpc.Methods;

/**
 * Implements {@code v3electionpb.Election}. The head of a {@link KeyQueue} is the leader, and the value of its key is
 * the proclaimed value. A client that disconnects while it campaigns leaves the queue.
 */
public final class ElectionService {

    private static final String NO_LEADER = "election: no leader";
    private static final String NOT_LEADER = "election: not leader";
    private static final String LEADER_MISSING = "\"leader\" field must be provided";

    private final BlockingCalls calls;

    public ElectionService(BlockingCalls calls) {
        this.calls = calls;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(ElectionGrpc.getServiceDescriptor(),
                Map.of("Campaign", calls.unary(CampaignRequest.parser(), ElectionService::campaign), "Proclaim",
                        calls.unary(ProclaimRequest.parser(), ElectionService::proclaim), "Leader",
                        calls.unary(LeaderRequest.parser(), ElectionService::leader), "Observe",
                        calls.streaming(LeaderRequest.parser(), ElectionService::observe), "Resign",
                        calls.unary(ResignRequest.parser(), ElectionService::resign)));
    }

    private static MessageLite campaign(CampaignRequest request, LocalClient calls) {
        long lease = request.getLease() == 0 ? calls.grantLease(KeyQueue.LEASE_SECONDS) : request.getLease();
        KeyQueue queue = new KeyQueue(calls, request.getName());
        KeyQueue.Entry entry = queue.enter(lease, request.getValue());
        LeaderKey key = LeaderKey.newBuilder().setName(request.getName()).setKey(entry.key())
                .setRev(entry.createRevision()).setLease(lease).build();
        TxnResponse taken = entry.taken();
        try {
            if (!taken.getSucceeded()
                    && !taken.getResponses(0).getResponseRange().getKvs(0).getValue().equals(request.getValue())) {
                proclaim(key, request.getValue(), calls);
            }
            queue.awaitHead(entry);
        } catch (RuntimeException e) {
            throw queue.leave(entry, e);
        }
        return CampaignResponse.newBuilder().setHeader(taken.getHeader()).setLeader(key).build();
    }

    private static MessageLite proclaim(ProclaimRequest request, LocalClient calls) {
        if (!request.hasLeader()) {
            throw new LocalClient.Failure(LEADER_MISSING);
        }
        return ProclaimResponse.newBuilder().setHeader(proclaim(request.getLeader(), request.getValue(), calls))
                .build();
    }

    private static ResponseHeader proclaim(LeaderKey leader, ByteString value, LocalClient calls) {
        TxnResponse response = calls.txn(TxnRequest.newBuilder()
                .addCompare(KeyQueue.createdAt(leader.getKey(), leader.getRev()))
                .addSuccess(RequestOp.newBuilder().setRequestPut(
                        PutRequest.newBuilder().setKey(leader.getKey()).setValue(value).setLease(leader.getLease())))
                .build());
        if (!response.getSucceeded()) {
            throw new LocalClient.Failure(NOT_LEADER);
        }
        return response.getHeader();
    }

    private static MessageLite resign(ResignRequest request, LocalClient calls) {
        if (!request.hasLeader()) {
            throw new LocalClient.Failure(LEADER_MISSING);
        }
        LeaderKey leader = request.getLeader();
        TxnResponse response = calls.txn(TxnRequest.newBuilder()
                .addCompare(KeyQueue.createdAt(leader.getKey(), leader.getRev()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(leader.getKey())))
                .build());
        return ResignResponse.newBuilder().setHeader(response.getHeader()).build();
    }

    private static MessageLite leader(LeaderRequest request, LocalClient calls) {
        RangeResponse head = calls.range(new KeyQueue(calls, request.getName()).head());
        if (head.getKvsCount() == 0) {
            throw new LocalClient.Failure(NO_LEADER);
        }
        return LeaderResponse.newBuilder().setHeader(head.getHeader()).setKv(head.getKvs(0)).build();
    }

    private static void observe(LeaderRequest request, BlockingCalls.Output output) {
        LocalClient calls = output.calls();
        KeyQueue queue = new KeyQueue(calls, request.getName());
        while (true) {
            RangeResponse head = calls.range(queue.head());
            LeaderResponse leader;
            if (head.getKvsCount() > 0) {
                leader = LeaderResponse.newBuilder().setHeader(head.getHeader()).setKv(head.getKvs(0)).build();
            } else {
                KeyWatch.Change first = queue.awaitFirst(head.getHeader().getRevision());
                if (first == null) {
                    continue;
                }
                leader = response(head.getHeader(), first);
            }
            output.responses().accept(leader);
            follow(leader, output);
        }
    }

    /** Streams the values that a leader proclaims until its key is deleted. */
    private static void follow(LeaderResponse leader, BlockingCalls.Output output) {
        long revision = leader.getHeader().getRevision();
        byte[] key = leader.getKv().getKey().toByteArray();
        try (KeyWatch watch = output.calls().watch(KeyRange.single(key), revision + 1)) {
            while (true) {
                KeyWatch.Change change = watch.next();
                if (change == null || change.version().isTombstone()) {
                    return;
                }
                output.responses().accept(response(leader.getHeader(), change));
            }
        }
    }

    private static LeaderResponse response(ResponseHeader header, KeyWatch.Change change) {
        return LeaderResponse.newBuilder().setHeader(header.toBuilder().setRevision(change.revision()))
                .setKv(keyValue(change.version())).build();
    }

    private static KeyValue keyValue(KeyVersion version) {
        try {
            return KeyValue.parseFrom(version.keyValue());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("failed to parse a stored key-value", e);
        }
    }
}
