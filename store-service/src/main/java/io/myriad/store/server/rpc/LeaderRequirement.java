package io.myriad.store.server.rpc;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import io.grpc.ForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

import io.myriad.store.operation.StoreError;

/**
 * Implements etcd's header {@code hasleader}, which clients set with {@code WithRequireLeader}. A member without a
 * leader rejects such calls at once, and ends such streams after three election timeouts, so that their clients
 * continue on another member.
 */
public final class LeaderRequirement implements ServerInterceptor {
    public static final Metadata.Key<String> HEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    /** Streams outlast an ordinary election, because reopening them is expensive. */
    private static final int LEADERLESS_CHECKS_MAX = 3;
    private static final Status NO_LEADER = Statuses.of(StoreError.NO_LEADER).getStatus();

    private final BooleanSupplier hasLeader;
    private final Set<Stream<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private int leaderlessChecks;

    /** @param hasLeader whether this member currently knows a leader */
    public LeaderRequirement(BooleanSupplier hasLeader) {
        this.hasLeader = hasLeader;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        if (!"true".equals(headers.get(HEADER))) {
            return next.startCall(call, headers);
        }
        if (!hasLeader.getAsBoolean()) {
            call.close(NO_LEADER, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (call.getMethodDescriptor().getType() == MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        Stream<Q, A> stream = new Stream<>(call);
        ServerCall.Listener<Q> listener = stream.listener(next.startCall(stream, headers));
        streams.add(stream);
        return listener;
    }

    /** Ends the streams if the leader has been missing for too long. One thread calls it once per election timeout. */
    public void check() {
        leaderlessChecks = hasLeader.getAsBoolean() ? 0 : leaderlessChecks + 1;
        if (leaderlessChecks >= LEADERLESS_CHECKS_MAX) {
            streams.forEach(Stream::end);
        }
    }

    /** A call that can be ended while its service responds on another thread. The service sees a cancellation. */
    private final class Stream<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {
        private boolean closed;
        private volatile boolean ended;

        Stream(ServerCall<Q, A> call) {
            super(call);
        }

        synchronized void end() {
            if (!closed) {
                ended = true;
                close(NO_LEADER, new Metadata());
            }
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!closed) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(A message) {
            if (!closed) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                super.close(status, trailers);
            }
        }

        @Override
        public boolean isCancelled() { return ended || super.isCancelled(); }

        ServerCall.Listener<Q> listener(ServerCall.Listener<Q> service) {
            return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(service) {
                @Override
                public void onCancel() {
                    streams.remove(Stream.this);
                    super.onCancel();
                }

                @Override
                public void onComplete() {
                    streams.remove(Stream.this);
                    if (ended) {
                        super.onCancel();
                    } else {
                        super.onComplete();
                    }
                }
            };
        }
    }
}
