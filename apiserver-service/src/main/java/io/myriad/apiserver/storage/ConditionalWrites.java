package io.myriad.apiserver.storage;

import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.share.RequestContext;
import io.myriad.store.api.Compare;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;

/**
 * Writes a key on condition that a given revision modified it last.
 *
 * <p>A write whose member is lost is repeated, and stored at most once however late the first attempt arrives. For
 * updates and deletions that follows from the revision, and for creations from the {@link CreationFence}. Once the first
 * attempt can no longer be applied, {@link ReadBack} tells whether it was.
 */
final class ConditionalWrites {
    private static final long RETRY_MILLIS = 20;
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Logger log = LoggerFactory.getLogger(ConditionalWrites.class);

    private final StoreLeader leader;
    private final WriteGroups<TxnSender.Txn> groups;
    private final BooleanSupplier connected;
    private final long timeoutMillis;
    private final Map<SentCall, ListenableFuture<TxnResponse>> unanswered = new ConcurrentHashMap<>();
    private final ReadBack readBack;
    private final AtomicLong nextLogNanos = new AtomicLong(System.nanoTime());
    /** The revision of a recent response. Writes that are sent later get higher ones. */
    private volatile long seenRevision;
    private volatile long fenceToken;
    /** Whether etcd's roles deny access to the fence's key, in which case creations are not repeated. */
    private volatile boolean fenceDenied;

    /** @param timeoutMillis the timeout for a write, including retries */
    ConditionalWrites(TxnSender sender, StoreLeader leader, ReadBack readBack, BooleanSupplier connected,
            long timeoutMillis) {
        this.readBack = readBack;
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
        return expectedRevision == 0
                ? create(key, transaction, deadlineNanos)
                : change(key, transaction, deadlineNanos);
    }

    private long change(String key, TxnRequest transaction, long deadlineNanos) {
        long before = seenRevision;
        SettableFuture<TxnResponse> first = SettableFuture.create();
        try {
            return revision(send(transaction, first, deadlineNanos));
        } catch (StatusRuntimeException e) {
            TxnResponse repeated = sendAfterLoss(key, e, transaction, deadlineNanos);
            return repeated.getSucceeded()
                    ? revision(repeated)
                    : outcome(key, transaction, before, repeated).orElseGet(() -> awaitLate(first, deadlineNanos, e));
        } finally {
            first.cancel(true);
        }
    }

    /** Waits for a member that seemed lost but may be merely slow, since only its response can tell the outcome. */
    private static long awaitLate(ListenableFuture<TxnResponse> answer, long deadlineNanos,
            StatusRuntimeException loss) {
        try {
            TxnResponse late = answer.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (Objects.requireNonNull(late).getSucceeded()) {
                return revision(late);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            // The member is lost indeed.
        }
        throw loss; // Even if the first attempt failed, a repetition without a response may have succeeded.
    }

    private long create(String key, TxnRequest transaction, long deadlineNanos) {
        while (!fenceDenied) {
            long before = seenRevision;
            long token = fenceToken;
            try {
                TxnResponse response = send(CreationFence.guard(transaction, token), deadlineNanos);
                if (response.getSucceeded()) {
                    return revision(response);
                }
                // A separate read, because a transaction in a batch cannot return values.
                long current = readBack.currentRevision(CreationFence.NAME);
                if (current == token) {
                    return 0;
                }
                fenceToken = current;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Code.PERMISSION_DENIED) {
                    fenceDenied = true;
                    break;
                }
                TxnResponse fenced = sendAfterLoss(key, e, CreationFence.invalidate(token), deadlineNanos);
                if (fenced.getSucceeded()) {
                    fenceToken = revision(fenced);
                }
                long revision = outcome(key, transaction, before, fenced).orElseThrow(() -> e);
                if (revision != 0) {
                    return revision;
                }
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw new StatusRuntimeException(EtcdErrors.NOT_STORED);
            }
        }
        return revision(send(transaction, deadlineNanos));
    }

    private static long revision(TxnResponse response) {
        return response.getSucceeded() ? response.getHeader().getRevision() : 0;
    }

    private OptionalLong outcome(String key, TxnRequest lost, long before, TxnResponse later) {
        RequestOp operation = lost.getSuccess(0);
        long expectedRevision = lost.getCompare(0).getModRevision();
        return readBack.revisionOf(key, expectedRevision,
                operation.hasRequestPut() ? operation.getRequestPut().getValue().toByteArray() : null,
                Math.max(before, expectedRevision), later.getHeader().getRevision());
    }

    /** Sends a transaction until a member responds. Throws the write's failure if it is no loss, or if none responds. */
    private TxnResponse sendAfterLoss(String key, StatusRuntimeException failure, TxnRequest transaction,
            long deadlineNanos) {
        if (isLoss(failure) || failure.getStatus().getCode() == Code.DEADLINE_EXCEEDED) {
            logLoss(key, failure);
        }
        StatusRuntimeException last = failure;
        while (isLoss(last) && deadlineNanos - System.nanoTime() > TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS)) {
            pause();
            try {
                return send(transaction, deadlineNanos);
            } catch (StatusRuntimeException e) {
                last = e;
            }
        }
        throw failure;
    }

    /** Logs the gRPC status, which clients do not see. Writes fail in bursts, so most are left out. */
    private void logLoss(String key, StatusRuntimeException failure) {
        long now = System.nanoTime();
        long due = nextLogNanos.get();
        if (now - due >= 0 && nextLogNanos.compareAndSet(due, now + LOG_INTERVAL_NANOS)) {
            log.warn("The store did not confirm a write of {}: {}{}", key, failure.getMessage(),
                    failure.getCause() == null ? "" : " (" + failure.getCause() + ")");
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
        SettableFuture<TxnResponse> answer = SettableFuture.create();
        try {
            return send(transaction, answer, deadlineNanos);
        } finally {
            answer.cancel(true);
        }
    }

    /** Leaves the call to a lost member open until the caller cancels its answer. */
    private TxnResponse send(TxnRequest transaction, SettableFuture<TxnResponse> answer, long deadlineNanos) {
        SentCall call = new SentCall(deadlineNanos, leader.id());
        ListenableFuture<TxnResponse> awaited = Futures.nonCancellationPropagating(answer);
        groups.add(new TxnSender.Txn(transaction, call, answer),
                WriteGroups.Kind.of(RequestContext.current().urgency()));
        unanswered.put(call, awaited);
        try {
            TxnResponse response = Objects.requireNonNull(awaited.get());
            seenRevision = response.getHeader().getRevision();
            call.answeredBy(response.getHeader().getMemberId());
            leader.observeTerm(response.getHeader().getRaftTerm());
            return response;
        } catch (CancellationException e) {
            if (call.isExpired()) {
                answer.cancel(true);
            }
            // A call to a store in this process has no recipient, even if it was sent.
            if (!call.hasRecipient() && !connected.getAsBoolean()) {
                throw new StatusRuntimeException(EtcdErrors.NOT_SENT);
            }
            throw new StatusRuntimeException(call.isExpired()
                    ? Status.DEADLINE_EXCEEDED
                    : Status.UNAVAILABLE.withDescription("a member of the store stopped responding"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
