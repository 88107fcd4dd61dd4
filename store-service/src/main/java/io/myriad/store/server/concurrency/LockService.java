package io.myriad.store.server.concurrency;

import java.util.Map;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.ServerServiceDefinition;

import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.lock.LockGrpc;
import io.myriad.store.api.lock.LockRequest;
import io.myriad.store.api.lock.LockResponse;
import io.myriad.store.api.lock.UnlockRequest;
import io.myriad.store.api.lock.UnlockResponse;
import io.myriad.store.server.rpc.Methods;

/**
 * Implements {@code v3lockpb.Lock}. The head of a {@link KeyQueue} holds the lock. A client that disconnects while
 * waiting leaves the queue; one that holds the lock keeps it until it unlocks or its lease expires.
 */
public final class LockService {

    private final BlockingCalls calls;

    public LockService(BlockingCalls calls) {
        this.calls = calls;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(LockGrpc.getServiceDescriptor(),
                Map.of("Lock", calls.unary(LockRequest.parser(), LockService::lock), "Unlock",
                        calls.unary(UnlockRequest.parser(), LockService::unlock)));
    }

    private static MessageLite lock(LockRequest request, LocalClient calls) {
        long lease = request.getLease() == 0 ? calls.grantLease(KeyQueue.LEASE_SECONDS) : request.getLease();
        KeyQueue queue = new KeyQueue(calls, request.getName());
        KeyQueue.Entry entry = queue.enter(lease, ByteString.EMPTY);
        if (KeyQueue.wasHead(entry)) {
            return LockResponse.newBuilder().setHeader(entry.taken().getHeader()).setKey(entry.key()).build();
        }
        try {
            queue.awaitHead(entry);
        } catch (RuntimeException e) {
            throw queue.leave(entry, e);
        }
        // The lease may have expired during the wait.
        RangeResponse own = calls.range(RangeRequest.newBuilder().setKey(entry.key()).build());
        if (own.getKvsCount() == 0) {
            throw new LocalClient.Failure("mutex: session is expired");
        }
        return LockResponse.newBuilder().setHeader(own.getHeader()).setKey(entry.key()).build();
    }

    private static MessageLite unlock(UnlockRequest request, LocalClient calls) {
        return UnlockResponse.newBuilder().setHeader(calls.delete(request.getKey()).getHeader()).build();
    }
}
