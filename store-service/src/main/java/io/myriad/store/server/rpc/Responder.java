package io.myriad.store.server.rpc;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import com.google.protobuf.MessageLite;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.Caller;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.wire.WireMessage;

/** Sends the response of a unary call, once. */
public final class Responder {
    /** Receives the response. */
    public interface Output {
        void respond(WireMessage message);

        void fail(StatusException status);
    }

    private record OfCall(ServerCallStreamObserver<WireMessage> observer) implements Output {
        @Override
        public void respond(WireMessage message) {
            observer.onNext(message);
            observer.onCompleted();
        }

        @Override
        public void fail(StatusException status) {
            observer.onError(status);
        }
    }

    private final Output output;
    private final BooleanSupplier cancelled;
    private final Caller caller;

    Responder(ServerCallStreamObserver<WireMessage> observer, Caller caller) {
        this(new OfCall(observer), observer::isCancelled, caller);
    }

    private Responder(Output output, BooleanSupplier cancelled, Caller caller) {
        this.output = output;
        this.cancelled = cancelled;
        this.caller = caller;
    }

    /** Returns a responder for one request of a batch. It has the same caller, and is cancelled with this call. */
    public Responder forPart(Output part) {
        return new Responder(part, cancelled, caller);
    }

    /** Returns the user that makes the call; anonymous if it is not authenticated. */
    public Caller caller() {
        return caller;
    }

    public void answer(Reply reply) {
        switch (reply) {
            case Reply.Message message -> answer(message.message());
            case StoreError error -> fail(error);
        }
    }

    void answer(WireMessage message) {
        output.respond(message);
    }

    public void answer(MessageLite message) {
        answer(Marshallers.of(message));
    }

    public void fail(StoreError error) {
        fail(Statuses.of(error));
    }

    public void fail(StatusException status) {
        output.fail(status);
    }

    public boolean isCancelled() { return cancelled.getAsBoolean(); }

    /** Proposes the caller's operation and sends its reply on {@code origin}. */
    public void propose(StoreMember member, Command command, byte[] payload, @Nullable Operation decoded,
            @Nullable Executor origin) {
        member.propose(command, payload, decoded, caller, origin, cancelled, this::answer);
    }
}
