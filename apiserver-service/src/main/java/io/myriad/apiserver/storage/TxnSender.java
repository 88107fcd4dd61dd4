package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.SettableFuture;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Channel;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.batch.BatchGrpc;
import io.myriad.store.api.batch.TxnResult;
import io.myriad.store.api.batch.TxnsRequest;
import io.myriad.store.api.batch.TxnsResponse;

/** Sends a group of transactions in one call to Myriad's store, and one by one to etcd. Thread-safe. */
final class TxnSender {
    /** Larger transactions are sent alone. */
    private static final int MAX_TXN_BYTES = 32 << 10;
    /** A batch ends at this size, so it stays below the store's limit for any {@code --max-request-bytes}. */
    private static final int FULL_BYTES = 256 << 10;
    /** The most transactions that the store accepts in a batch. */
    private static final int MAX_TXNS = 64;
    /** How long batches are not used after a member has rejected one. It may be upgraded meanwhile. */
    static final long UNSUPPORTED_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A transaction and its future response. Cancelling the response aborts the call. */
    record Txn(TxnRequest request, SentCall call, SettableFuture<TxnResponse> response) {}

    private final KVGrpc.KVFutureStub single;
    private final BatchGrpc.BatchFutureStub batches;
    private final LongSupplier nanoTime;
    private volatile long batchFromNanos;

    TxnSender(Channel channel, LongSupplier nanoTime) {
        this.single = KVGrpc.newFutureStub(channel).withWaitForReady();
        this.batches = BatchGrpc.newFutureStub(channel).withWaitForReady();
        this.nanoTime = nanoTime;
        this.batchFromNanos = nanoTime.getAsLong();
    }

    /** Starts the transactions that have not been cancelled. Does not block. */
    void send(List<Txn> group) {
        boolean supported = nanoTime.getAsLong() - batchFromNanos >= 0;
        List<Txn> batch = new ArrayList<>(group.size());
        int bytes = 0;
        for (Txn txn : group) {
            if (!supported || txn.request.getSerializedSize() > MAX_TXN_BYTES) {
                sendAlone(txn);
            } else if (!txn.response.isCancelled()) {
                batch.add(txn);
                bytes += txn.request.getSerializedSize();
            }
            if (bytes >= FULL_BYTES || batch.size() == MAX_TXNS) {
                sendTogether(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
        }
        sendTogether(batch);
    }

    private void sendAlone(Txn txn) {
        try {
            if (!txn.response.isCancelled()) {
                txn.response.setFuture(single.withOption(SentCall.OPTION, txn.call).txn(txn.request));
            }
        } catch (RuntimeException e) {
            txn.response.setException(e);
        }
    }

    private void sendTogether(List<Txn> batch) {
        if (batch.size() < 2) {
            batch.forEach(this::sendAlone);
            return;
        }
        TxnsRequest.Builder request = TxnsRequest.newBuilder();
        batch.forEach(txn -> request.addRequests(txn.request.toByteString()));
        ListenableFuture<TxnsResponse> call;
        try {
            call = batches.withOption(SentCall.OPTION, SentCall.carrying(batch.stream().map(Txn::call).toList()))
                    .txns(request.build());
        } catch (RuntimeException e) {
            batch.forEach(txn -> txn.response.setException(e));
            return;
        }
        AtomicInteger waiting = new AtomicInteger(batch.size());
        Runnable ended = () -> {
            if (waiting.decrementAndGet() == 0) {
                call.cancel(true); // has an effect only if all transactions were cancelled
            }
        };
        batch.forEach(txn -> txn.response.addListener(ended, MoreExecutors.directExecutor()));
        Futures.addCallback(call, new Results(batch), MoreExecutors.directExecutor());
    }

    /** Completes the transactions of a batch. */
    private final class Results implements FutureCallback<TxnsResponse> {
        private final List<Txn> batch;

        Results(List<Txn> batch) {
            this.batch = batch;
        }

        @Override
        public void onSuccess(@Nullable TxnsResponse response) {
            if (response == null || response.getResultsCount() != batch.size()) {
                onFailure(Status.INTERNAL.withDescription("wrong number of results for a batch").asRuntimeException());
                return;
            }
            for (int i = 0; i < batch.size(); i++) {
                complete(batch.get(i).response, response.getResults(i));
            }
        }

        private static void complete(SettableFuture<TxnResponse> response, TxnResult result) {
            try {
                if (result.getCode() == Status.Code.OK.value()) {
                    response.set(TxnResponse.parseFrom(result.getResponse()));
                } else {
                    response.setException(Status.fromCodeValue(result.getCode()).withDescription(result.getMessage())
                            .asRuntimeException());
                }
            } catch (InvalidProtocolBufferException e) {
                response.setException(Status.INTERNAL.withDescription("invalid result in a batch").withCause(e)
                        .asRuntimeException());
            }
        }

        @Override
        public void onFailure(Throwable failure) {
            if (Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED) {
                batchFromNanos = nanoTime.getAsLong() + UNSUPPORTED_NANOS;
                batch.forEach(TxnSender.this::sendAlone);
            } else {
                batch.forEach(txn -> txn.response.setException(failure));
            }
        }
    }
}
