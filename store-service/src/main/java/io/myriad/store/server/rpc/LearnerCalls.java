package io.myriad.store.server.rpc;

import java.util.Set;
import java.util.function.BooleanSupplier;

import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

import io.myriad.api.codec.MalformedException;
import io.myriad.store.operation.OperationDecoder;
import io.myriad.store.operation.StoreError;

/** Rejects the calls that an etcd learner rejects: all except serializable ranges, status and snapshots. */
public final class LearnerCalls implements ServerInterceptor {

    private static final Set<String> ALLOWED = Set.of("etcdserverpb.Maintenance/Status",
            "etcdserverpb.Maintenance/Snapshot");
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final Status REFUSED = Statuses.of(StoreError.NOT_FOR_LEARNERS).getStatus();

    private final BooleanSupplier learner;

    /** @param learner whether this member is currently a learner */
    public LearnerCalls(BooleanSupplier learner) {
        this.learner = learner;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (!learner.getAsBoolean() || ALLOWED.contains(method)) {
            return next.startCall(call, headers);
        }
        if (!method.equals(RANGE)) {
            call.close(REFUSED, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                if (message instanceof byte[] request && !isSerializable(request)) {
                    refused = true;
                    call.close(REFUSED, new Metadata());
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static boolean isSerializable(byte[] request) {
        try {
            return OperationDecoder.range(request).serializable();
        } catch (MalformedException e) {
            return true; // let the service reject it as malformed
        }
    }
}
