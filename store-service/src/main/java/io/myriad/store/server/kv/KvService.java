package io.myriad.store.server.kv;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.CompactionRequest;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.mvcc.RangeQuery;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.OperationDecoder;
import io.myriad.store.operation.OperationRules;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Identities;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Responder;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.state.auth.AuthRules;
import io.myriad.store.state.auth.AuthState;
import io.myriad.store.wire.WireMessage;

/** Implements {@code etcdserverpb.KV}. */
public final class KvService {

    /** A range that may return more keys than this runs on a reader thread instead of the event loop. */
    private static final long MAX_KEYS_ON_EVENT_LOOP = 500;
    /** The same limit if values may have to be read from disk, during which all clients of the loop would wait. */
    private static final long MAX_EVICTED_KEYS_ON_EVENT_LOOP = 16;
    private static final Logger log = LoggerFactory.getLogger(KvService.class);

    private final StoreMember member;
    private final Supplier<@Nullable Executor> currentLoop;

    /** @param currentLoop supplies the event loop of the calling thread, or null */
    public KvService(StoreMember member, Supplier<@Nullable Executor> currentLoop) {
        this.member = member;
        this.currentLoop = currentLoop;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(KVGrpc.getServiceDescriptor(),
                Map.of("Range", Methods.unary(this::range), "RangeStream", Methods.serverStreaming(this::rangeStream),
                        "Put", Methods.unary(this::put),
                        "DeleteRange", Methods.unary(this::deleteRange), "Txn", Methods.unary(this::txn), "Compact",
                        Methods.unary(this::compact)));
    }

    private void range(byte[] request, Responder responder) {
        Operation.Range range = OperationDecoder.range(request);
        StoreError error = OperationRules.check(range, 0);
        if (error != null) {
            responder.fail(error);
            return;
        }
        RangeQuery query = range.query();
        boolean isShort = isShort(query) && (query.keys().isSingle() || query.limit() <= MAX_EVICTED_KEYS_ON_EVENT_LOOP
                || member.machine().savedBytes() == 0);
        read(range.serializable(), isShort, responder, range,
                () -> member.machine().range(range, member.term()));
    }

    private static boolean isShort(RangeQuery query) {
        return query.keys().isSingle() || query.limit() > 0 && query.limit() <= MAX_KEYS_ON_EVENT_LOOP
                && query.isKeyOrder() && !query.isFiltered()
                && query.revision() == 0;
    }

    /**
     * Serves a read from local state, after a linearizable read barrier unless it is {@code serializable}. Short reads
     * run on the caller's event loop, others on a reader thread.
     */
    private void read(boolean serializable, boolean isShort, Responder responder, Operation operation,
            Supplier<Reply> unchecked) {
        Supplier<Reply> query = () -> permitted(responder.caller(), operation, unchecked);
        Executor loop = currentLoop.get();
        if (serializable) {
            answer(isShort ? loop : member.readers(), true, responder, query);
            return;
        }
        Thread caller = Thread.currentThread();
        member.awaitRead(error -> {
            if (error != null) {
                responder.fail(error);
            } else {
                answer(isShort ? loop : member.readers(), Thread.currentThread() == caller, responder, query);
            }
        });
    }

    /** Executes a query if it is permitted and the auth revision has not changed meanwhile. */
    private Reply permitted(Caller caller, Operation operation, Supplier<Reply> query) {
        AuthState auth = member.machine().auth();
        if (!auth.enabled()) {
            return query.get();
        }
        StoreError error = AuthRules.check(auth, member.leases(), caller, operation);
        if (error != null) {
            return error;
        }
        Reply reply = query.get();
        return member.machine().auth().revision() == auth.revision() ? reply : StoreError.AUTH_OLD_REVISION;
    }

    private void answer(@Nullable Executor executor, boolean onLoop, Responder responder, Supplier<Reply> query) {
        if (executor == null || onLoop && executor != member.readers()) {
            answer(responder, query);
            return;
        }
        try {
            executor.execute(() -> {
                if (!responder.isCancelled()) {
                    answer(responder, query);
                }
            });
        } catch (RejectedExecutionException e) {
            responder.fail(StoreError.TOO_MANY_REQUESTS);
        }
    }

    /** Runs a query and sends its reply, or an error if it throws, so that the client always gets a response. */
    private static void answer(Responder responder, Supplier<Reply> query) {
        Reply reply;
        try {
            reply = query.get();
        } catch (RuntimeException e) {
            log.error("Read failed", e);
            responder.fail(Statuses.internal());
            return;
        }
        responder.answer(reply);
    }

    private void rangeStream(byte[] request, ServerCallStreamObserver<WireMessage> responses) {
        Operation.Range range = OperationDecoder.range(request);
        StoreError error = OperationRules.checkStream(range);
        if (error != null) {
            responses.onError(Statuses.of(error));
            return;
        }
        RangeStreamer streamer = new RangeStreamer(member, range.query(), responses);
        Caller caller = Identities.current().caller();
        if (range.serializable()) {
            start(streamer, range, caller, responses);
            return;
        }
        member.awaitRead(failure -> {
            if (failure != null) {
                responses.onError(Statuses.of(failure));
            } else {
                start(streamer, range, caller, responses);
            }
        });
    }

    private void start(RangeStreamer streamer, Operation.Range range, Caller caller,
            ServerCallStreamObserver<WireMessage> responses) {
        StoreError denied = AuthRules.checkRead(member.machine().auth(), caller, range.query().keys());
        if (denied != null) {
            responses.onError(Statuses.of(denied));
        } else {
            streamer.start();
        }
    }

    private void put(byte[] request, Responder responder) {
        write(Command.PUT, request, OperationDecoder.put(request), responder);
    }

    private void deleteRange(byte[] request, Responder responder) {
        write(Command.DELETE_RANGE, request, OperationDecoder.deleteRange(request), responder);
    }

    private void txn(byte[] request, Responder responder) {
        txn(request, OperationDecoder.txn(request), responder);
    }

    /** Runs a transaction of a batch. It must write one key and return no values, which bounds the response. */
    void blindWrite(byte[] request, Responder responder) {
        Operation.Txn txn = OperationDecoder.txn(request);
        boolean blind = txn.failure().isEmpty() && txn.success().size() == 1 && switch (txn.success().getFirst()) {
            case Operation.Put put -> !put.previous();
            case Operation.DeleteRange delete -> !delete.previous() && delete.keys().isSingle();
            default -> false;
        };
        if (blind) {
            txn(request, txn, responder);
        } else {
            responder.fail(Statuses.invalid("a batched transaction must write one key and return no values"));
        }
    }

    private void txn(byte[] request, Operation.Txn txn, Responder responder) {
        StoreError error = OperationRules.check(txn, member.options().requests().txnOperations());
        if (error != null) {
            responder.fail(error);
        } else if (txn.isReadOnly()) {
            read(txn.isSerializable(), false, responder, txn,
                    () -> member.machine().readTxn(txn, member.term()));
        } else {
            propose(Command.TXN, request, txn, responder);
        }
    }

    private void write(Command command, byte[] request, Operation operation, Responder responder) {
        StoreError error = OperationRules.check(operation, member.options().requests().txnOperations());
        if (error != null) {
            responder.fail(error);
        } else {
            propose(command, request, operation, responder);
        }
    }

    /**
     * Proposes an operation unless its response would exceed the memory limit. That check runs on a reader thread if it
     * may be slow.
     */
    private void propose(Command command, byte[] request, Operation operation, Responder responder) {
        Executor loop = currentLoop.get();
        if (member.machine().hasRoomForAnyAnswer()) {
            responder.propose(member, command, request, operation, loop);
            return;
        }
        Runnable proposal = () -> {
            if (member.machine().hasRoomForAnswer(operation)) {
                responder.propose(member, command, request, operation, loop);
            } else {
                answer(responder, () -> permitted(responder.caller(), operation, () -> StoreError.RESPONSE_TOO_LARGE));
            }
        };
        if (isShort(operation)) {
            proposal.run();
            return;
        }
        try {
            member.readers().execute(proposal);
        } catch (RejectedExecutionException e) {
            responder.fail(StoreError.TOO_MANY_REQUESTS);
        }
    }

    private static boolean isShort(Operation operation) {
        return switch (operation) {
            case Operation.Range range -> isShort(range.query());
            case Operation.Put put -> true;
            case Operation.DeleteRange delete -> !delete.previous() || delete.keys().isSingle();
            case Operation.Txn txn -> txn.success().stream().allMatch(KvService::isShort)
                    && txn.failure().stream().allMatch(KvService::isShort);
            case Operation.Empty empty -> true;
        };
    }

    private void compact(byte[] request, Responder responder) {
        if (!Methods.parse(CompactionRequest.parser(), request).getPhysical()) {
            responder.propose(member, Command.COMPACT, request, null, currentLoop.get());
            return;
        }
        member.propose(responder.caller(), Command.COMPACT, request, null, reply -> {
            if (reply instanceof StoreError) {
                responder.answer(reply);
            } else {
                member.compactions().request()
                        .thenAccept(removed -> responder.answer(removed ? reply : StoreError.COMPACTION_FAILED));
            }
        });
    }
}
