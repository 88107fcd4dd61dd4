package io.myriad.apiserver.storage;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;

import io.myriad.store.api.Compare;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;

/**
 * Writes a key on condition that a given revision modified it last.
 *
 * <p>If the connection to a member is lost during a write, its outcome is unknown. Updates and deletes are then
 * retried on another member: revisions are unique, so at most one of the two attempts can succeed, however late the
 * first one is applied. If the second one fails, the caller gets the failure of the first. Creates are not
 * retried, because the key could have been created and deleted by someone else in between.
 */
final class ConditionalWrites {
    private static final long RETRY_MILLIS = 20;

    private final StoreLeader leader;
    private final WriteGroups<TxnSender.Txn> groups;
    private final BooleanSupplier connected;
    private final long timeoutMillis;
    private final Map<SentCall, ListenableFuture<TxnResponse>> unanswered = new ConcurrentHashMap<>();

    /** @param timeoutMillis the timeout for a write, including retries */
    ConditionalWrites(TxnSender sender, StoreLeader leader, BooleanSupplier connected, long timeoutMillis) {
        this.connected = connected;
        this.leader = leader;
        this.groups = WriteGroups.ofVirtualThreads(sender::send);
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Writes if the key's mod revision equals {@code expectedRevision}; 0 requires that the key does not exist.
     *
     * @return the revision of the write, or 0 if the comparison failed
     * @throws StatusRuntimeException if the store rejects the request or does not respond
     */
    long write(String key, long expectedRevision, RequestOp operation) {
        TxnRequest transaction = TxnRequest.newBuilder()
                .addCompare(lastWrittenAt(ByteString.copyFromUtf8(key), expectedRevision)).addSuccess(operation)
                .build();
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        StatusRuntimeException loss = null;
        while (true) {
            try {
                TxnResponse response = send(transaction, deadlineNanos);
                if (response.getSucceeded()) {
                    return response.getHeader().getRevision();
                }
                if (loss == null) {
                    return 0;
                }
            } catch (StatusRuntimeException e) {
                if (expectedRevision != 0 && isLoss(e)
                        && deadlineNanos - System.nanoTime() > TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS)) {
                    loss = e;
                    pause();
                    continue;
                }
                if (loss == null) {
                    throw e;
                }
            }
            throw loss;
        }
    }

    /** Returns a comparison of the key's mod revision; 0 requires that the key does not exist. */
    static Compare lastWrittenAt(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL).setModRevision(revision).build();
    }

    /**
     * Whether the member was lost, so that a retry may succeed. A stopping member may also fail calls with CANCELLED.
     */
    private static boolean isLoss(StatusRuntimeException failure) {
        return EtcdErrors.isRetryable(failure)
                || failure.getStatus().getCode() == Code.CANCELLED && !Thread.currentThread().isInterrupted();
    }

    /** Sends the transaction to one member. Fails with UNAVAILABLE if that member is lost before it responds. */
    private TxnResponse send(TxnRequest transaction, long deadlineNanos) {
        SentCall call = new SentCall(deadlineNanos, leader.id());
        SettableFuture<TxnResponse> answer = SettableFuture.create();
        groups.add(new TxnSender.Txn(transaction, call, answer),
                WriteGroups.Kind.of(transaction.getCompare(0).getKey().toStringUtf8()));
        unanswered.put(call, answer);
        try {
            TxnResponse response = Objects.requireNonNull(answer.get());
            call.answeredBy(response.getHeader().getMemberId());
            leader.observeTerm(response.getHeader().getRaftTerm());
            return response;
        } catch (CancellationException e) {
            // A call to a store in this process has no recipient, even if it was sent.
            if (!call.hasRecipient() && !connected.getAsBoolean()) {
                throw new StatusRuntimeException(EtcdErrors.NOT_SENT);
            }
            throw new StatusRuntimeException(call.isExpired()
                    ? Status.DEADLINE_EXCEEDED
                    : Status.UNAVAILABLE.withDescription("a member of the store stopped responding"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answer.cancel(true);
            throw new StatusRuntimeException(Status.CANCELLED.withDescription("interrupted"));
        } catch (ExecutionException e) {
            throw new StatusRuntimeException(Status.fromThrowable(e.getCause()));
        } finally {
            unanswered.remove(call);
        }
    }

    /**
     * Cancels writes that have timed out or whose member is unresponsive. Call it a few times per second: a timer per
     * write would wake a thread each time, which costs more than the write.
     */
    void cancelOverdue() {
        unanswered.forEach((call, answer) -> {
            if (call.isExpired() || call.isLost()) {
                answer.cancel(true);
            }
        });
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the next attempt reports the interruption
        }
    }
}
