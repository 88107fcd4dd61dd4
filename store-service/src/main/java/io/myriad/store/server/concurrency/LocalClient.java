package io.myriad.store.server.concurrency;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;

import io.myriad.store.api.DeleteRangeRequest;
import io.myriad.store.api.DeleteRangeResponse;
import io.myriad.store.api.LeaseGrantResponse;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.LeaseRequest;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.OperationDecoder;
import io.myriad.store.operation.OperationRules;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.state.auth.AuthRules;

/**
 * A blocking client of this member's own API, for services built on keys (locks and elections). For virtual threads.
 * Every method throws {@link CancellationException} when the remote client has disconnected, and {@link Failure} on
 * errors.
 */
final class LocalClient {

    private final StoreMember member;
    private final CompletableFuture<Void> cancelled;
    private final Supplier<Caller> caller;

    /** A call failed; the message is the error's text. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failure(String text) {
            super(text, null, false, false);
        }
    }

    /**
     * @param caller the user whose permissions apply; evaluated for each call, because users can change during a long
     *         wait
     * @param cancelled completes when the remote client disconnects
     */
    LocalClient(StoreMember member, Supplier<Caller> caller, CompletableFuture<Void> cancelled) {
        this.member = member;
        this.caller = caller;
        this.cancelled = cancelled;
    }

    /** A client for cleaning up, whose calls continue after the remote client has disconnected. */
    LocalClient uncancelled() {
        return new LocalClient(member, caller, new CompletableFuture<>());
    }

    boolean isCancelled() { return cancelled.isDone(); }

    TxnResponse txn(TxnRequest request) {
        byte[] payload = request.toByteArray();
        Operation operation = OperationDecoder.txn(payload);
        return propose(Command.TXN, payload, operation, TxnResponse.parser());
    }

    DeleteRangeResponse delete(ByteString key) {
        byte[] payload = DeleteRangeRequest.newBuilder().setKey(key).build().toByteArray();
        return propose(Command.DELETE_RANGE, payload, OperationDecoder.deleteRange(payload),
                DeleteRangeResponse.parser());
    }

    /** Grants a lease with a generated ID and returns the ID. */
    long grantLease(long ttlSeconds) {
        LeaseRequest request = new LeaseRequest(ttlSeconds, member.newLeaseId());
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        member.propose(caller.get(), Command.LEASE_GRANT, request.payload(), null, reply::complete);
        return message(await(reply), LeaseGrantResponse.parser()).getID();
    }

    private <T> T propose(Command command, byte[] payload, Operation operation, Parser<T> parser) {
        StoreError error = OperationRules.check(operation, member.options().requests().txnOperations());
        if (error != null) {
            throw new Failure(error.text());
        }
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        member.propose(caller.get(), command, payload, operation, reply::complete);
        return message(await(reply), parser);
    }

    /** Executes a linearizable range request. */
    RangeResponse range(RangeRequest request) {
        Operation.Range range = OperationDecoder.range(request.toByteArray());
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        member.awaitRead(error -> reply.complete(error != null ? error : answer(range)));
        return message(await(reply), RangeResponse.parser());
    }

    private Reply answer(Operation.Range range) {
        StoreError denied = AuthRules.checkRead(member.machine().auth(), caller.get(), range.query().keys());
        return denied != null ? denied : member.machine().range(range, member.term());
    }

    /** Watches keys from a revision on. The caller must close the watch. */
    KeyWatch watch(KeyRange keys, long fromRevision) {
        return new KeyWatch(member.watches(), keys, fromRevision, cancelled);
    }

    private Reply await(CompletableFuture<Reply> reply) {
        CompletableFuture.anyOf(reply, cancelled).join();
        if (!reply.isDone()) {
            throw new CancellationException();
        }
        return reply.join();
    }

    private static <T> T message(Reply reply, Parser<T> parser) {
        return switch (reply) {
            case StoreError error -> throw new Failure(error.text());
            case Reply.Message message -> Methods.parse(parser, message.message().toByteArray());
        };
    }
}
