package io.myriad.apiserver.storage;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

import io.myriad.process.BriefLock;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;

/**
 * Reads the current revision of the store. Concurrent callers share requests: a response is only used by callers that
 * arrived before the request was sent, so there is at most one request in flight and one queued.
 *
 * <p>The request is a linearizable read of the key in which API servers record compactions.
 */
final class RevisionQuery {
    /** Upstream's key, whose value is the last compacted revision in decimal and whose version counts compactions. */
    static final String COMPACTION_KEY = "compact_rev_key";

    private static final RangeRequest REQUEST = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(COMPACTION_KEY)).build();

    private final KVGrpc.KVStub stub;
    private final long timeoutMillis;
    private final BriefLock lock = new BriefLock();
    private @Nullable CompletableFuture<KeyValueStore.Revisions> inFlight;
    private @Nullable CompletableFuture<KeyValueStore.Revisions> next;

    RevisionQuery(KVGrpc.KVStub stub, long timeoutMillis) {
        this.stub = stub;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Returns the revisions from a request that was sent after this call began.
     *
     * @throws StatusRuntimeException if the request fails
     */
    KeyValueStore.Revisions fetch() {
        CompletableFuture<KeyValueStore.Revisions> mine;
        boolean send = false;
        try (var _ = lock.hold()) {
            if (inFlight == null) {
                mine = new CompletableFuture<>();
                inFlight = mine;
                send = true;
            } else {
                mine = next;
                if (mine == null) {
                    mine = new CompletableFuture<>();
                    next = mine;
                }
            }
        }
        if (send) {
            send(mine);
        }
        try {
            return mine.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StatusRuntimeException(Status.CANCELLED.withDescription("interrupted"));
        } catch (ExecutionException e) {
            throw new StatusRuntimeException(Status.fromThrowable(e.getCause()));
        }
    }

    private void send(CompletableFuture<KeyValueStore.Revisions> answer) {
        stub.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS).range(REQUEST, new StreamObserver<>() {
            @Override
            public void onNext(RangeResponse response) {
                answered();
                answer.complete(revisions(response));
            }

            @Override
            public void onError(Throwable failure) {
                answered();
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
    }

    /**
     * Sends a request that is not shared, so that it does not wait behind one to a silent member. Calls back only on
     * success.
     */
    void sample(long deadlineMillis, LongConsumer revision) {
        stub.withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS).range(REQUEST, new StreamObserver<>() {
            @Override
            public void onNext(RangeResponse response) {
                revision.accept(response.getHeader().getRevision());
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        });
    }

    /** Sends the queued request, if there is one. */
    private void answered() {
        CompletableFuture<KeyValueStore.Revisions> following;
        try (var _ = lock.hold()) {
            following = next;
            inFlight = following;
            next = null;
        }
        if (following != null) {
            send(following);
        }
    }

    private static KeyValueStore.Revisions revisions(RangeResponse response) {
        return new KeyValueStore.Revisions(response.getHeader().getRevision(),
                response.getKvsCount() == 0 ? 0 : number(response.getKvs(0).getValue()));
    }

    /** Parses the value as a decimal number; 0 if it is malformed, which only a foreign writer can cause. */
    static long number(ByteString value) {
        try {
            return Long.parseLong(value.toString(StandardCharsets.UTF_8));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
