package io.myriad.store.server.concurrency;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.stub.ServerCallStreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.codec.MalformedException;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.auth.Tokens;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Identities;
import io.myriad.store.server.rpc.Marshallers;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.wire.WireMessage;

/**
 * Runs requests that may block on other clients for a long time, each on its own virtual thread, and cancels them when
 * their client disconnects. As in etcd, their errors have the status code UNKNOWN.
 */
public final class BlockingCalls {

    /** Maximum number of concurrent calls. */
    static final int MAX_CALLS = 10_000;

    private static final Logger log = LoggerFactory.getLogger(BlockingCalls.class);

    private final StoreMember member;
    private final Tokens tokens;
    private final Semaphore free = new Semaphore(MAX_CALLS);

    public BlockingCalls(StoreMember member, Tokens tokens) {
        this.member = member;
        this.tokens = tokens;
    }

    /** Handles a unary call. */
    @FunctionalInterface
    interface Call<T> {
        MessageLite answer(T request, LocalClient calls);
    }

    /** Handles a server-streaming call, which ends when the client disconnects. */
    @FunctionalInterface
    interface Stream<T> extends BiConsumer<T, Output> {}

    /** The local client and the response sink of a streaming call. */
    record Output(LocalClient calls, Consumer<MessageLite> responses) {}

    /** Creates the handler of a unary method. */
    <T> Methods.Handler unary(Parser<T> parser, Call<T> call) {
        return Methods.serverStreaming((bytes, responses) -> run(parser, bytes, responses, (request, output) -> {
            output.responses.accept(call.answer(request, output.calls));
            complete(responses);
        }));
    }

    /** Creates the handler of a server-streaming method. */
    <T> Methods.Handler streaming(Parser<T> parser, Stream<T> stream) {
        return Methods.serverStreaming((bytes, responses) -> run(parser, bytes, responses, stream));
    }

    private <T> void run(Parser<T> parser, byte[] bytes, ServerCallStreamObserver<WireMessage> responses,
            Stream<T> stream) {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        AtomicReference<CompletableFuture<Void>> ready = new AtomicReference<>(new CompletableFuture<>());
        responses.setOnCancelHandler(() -> cancelled.complete(null));
        responses.setOnReadyHandler(() -> ready.getAndSet(new CompletableFuture<>()).complete(null));
        if (!free.tryAcquire()) {
            responses.onError(Statuses.of(StoreError.TOO_MANY_REQUESTS));
            return;
        }
        T request;
        try {
            request = Methods.parse(parser, bytes);
        } catch (MalformedException e) {
            free.release();
            throw e;
        }
        Identities.Identity identity = Identities.current();
        Output output = new Output(
                new LocalClient(member, () -> identity.at(member.machine().auth(), tokens), cancelled), message -> {
                    awaitReady(responses, ready, cancelled);
                    responses.onNext(Marshallers.of(message));
                });
        Thread.ofVirtual().name("store-waiting-call").start(() -> {
            try {
                stream.accept(request, output);
            } catch (CancellationException e) {
                // The client has disconnected.
            } catch (LocalClient.Failure e) {
                fail(responses, String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                log.error("Request failed", e);
                fail(responses, "internal error");
            } finally {
                free.release();
            }
        });
    }

    /**
     * Waits until the client can receive a message. A slow client blocks only its own call; no messages are queued for
     * it.
     */
    private static void awaitReady(ServerCallStreamObserver<WireMessage> responses,
            AtomicReference<CompletableFuture<Void>> ready, CompletableFuture<Void> cancelled) {
        CompletableFuture<Void> next = ready.get();
        while (!responses.isReady() && !cancelled.isDone()) {
            CompletableFuture.anyOf(next, cancelled).join();
            next = ready.get();
        }
        if (cancelled.isDone()) {
            throw new CancellationException();
        }
    }

    private static void complete(ServerCallStreamObserver<WireMessage> responses) {
        if (!responses.isCancelled()) {
            responses.onCompleted();
        }
    }

    private static void fail(ServerCallStreamObserver<WireMessage> responses, String text) {
        if (!responses.isCancelled()) {
            responses.onError(Statuses.unknown(text));
        }
    }
}
