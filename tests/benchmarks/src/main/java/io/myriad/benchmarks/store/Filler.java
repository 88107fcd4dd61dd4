package io.myriad.benchmarks.store;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.DeleteRangeRequest;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;

/** Fills a store with keys or deletes some of them, with a hundred keys per transaction. */
final class Filler {
    private static final int KEYS_IN_A_TRANSACTION = 100;
    private static final int TRANSACTIONS_AT_A_TIME = 16;

    private Filler() {}

    static ByteString key(String prefix, long number) {
        return ByteString.copyFromUtf8(prefix + String.format("%010d", number));
    }

    /** Puts the given number of keys under a prefix. */
    static void fill(ManagedChannel channel, String prefix, long keys, int valueBytes) throws Exception {
        fill(channel, prefix, keys, random(valueBytes), 0);
    }

    /** Puts values that begin with {@code ownBytes} random bytes of their own, and then have the same text, as pods do. */
    static void fill(ManagedChannel channel, String prefix, long keys, int valueBytes, int ownBytes) throws Exception {
        fill(channel, prefix, keys,
                HexFormat.of().formatHex(random(valueBytes / 2)).getBytes(StandardCharsets.US_ASCII), ownBytes);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(7).nextBytes(bytes);
        return bytes;
    }

    private static void fill(ManagedChannel channel, String prefix, long keys, byte[] value, int ownBytes)
            throws Exception {
        Random own = new Random(prefix.hashCode());
        byte[] part = new byte[ownBytes];
        transact(channel, keys, number -> {
            own.nextBytes(part);
            System.arraycopy(part, 0, value, 0, ownBytes);
            return RequestOp.newBuilder().setRequestPut(
                    PutRequest.newBuilder().setKey(key(prefix, number)).setValue(ByteString.copyFrom(value)));
        });
    }

    /** Deletes every other one of the first {@code keys} keys under a prefix. */
    static void thin(ManagedChannel channel, String prefix, long keys) throws Exception {
        transact(channel, keys / 2, number -> RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key(prefix, 2 * number))));
    }

    private static void transact(ManagedChannel channel, long operations, LongFunction<RequestOp.Builder> operation)
            throws Exception {
        Semaphore waiting = new Semaphore(TRANSACTIONS_AT_A_TIME);
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        KVGrpc.KVStub store = KVGrpc.newStub(channel);
        for (long from = 0; from < operations; from += KEYS_IN_A_TRANSACTION) {
            TxnRequest.Builder transaction = TxnRequest.newBuilder();
            for (long number = from; number < Math.min(operations, from + KEYS_IN_A_TRANSACTION); number++) {
                transaction.addSuccess(operation.apply(number));
            }
            waiting.acquire();
            store.txn(transaction.build(), new StreamObserver<>() {
                @Override
                public void onNext(TxnResponse answer) {}

                @Override
                public void onError(Throwable error) {
                    failure.set(error);
                    waiting.release();
                }

                @Override
                public void onCompleted() {
                    waiting.release();
                }
            });
            Throwable failed = failure.get();
            if (failed != null) {
                throw new IllegalStateException("filling the store", failed);
            }
        }
        waiting.acquire(TRANSACTIONS_AT_A_TIME);
    }
}
