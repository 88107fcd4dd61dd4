package io.myriad.store.server.rpc;

import java.util.concurrent.Executor;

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

    private final ServerCallStreamObserver<WireMessage> observer;
    private final Caller caller;

    Responder(ServerCallStreamObserver<WireMessage> observer, Caller caller) {
        this.observer = observer;
        this.caller = caller;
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
        observer.onNext(message);
        observer.onCompleted();
    }

    public void answer(MessageLite message) {
        answer(Marshallers.of(message));
    }

    public void fail(StoreError error) {
        observer.onError(Statuses.of(error));
    }

    public void fail(StatusException status) {
        observer.onError(status);
    }

    public boolean isCancelled() { return observer.isCancelled(); }

    /** Proposes the caller's operation and sends its reply on {@code origin}. */
    public void propose(StoreMember member, Command command, byte[] payload, @Nullable Operation decoded,
            @Nullable Executor origin) {
        member.propose(command, payload, decoded, caller, origin, this::isCancelled, this::answer);
    }
}
