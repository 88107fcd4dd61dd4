package io.myriad.benchmarks.store;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.PutResponse;

/**
 * Sends puts at a fixed rate without waiting for responses (open loop).
 *
 * @param keys the number of distinct keys, which are written in turn
 */
record SteadyPuts(int perSecond, int keys, int valueBytes) {
    private static final int PUTS_AT_A_TIME = 1000;

    /** @param going whether to continue; the load runs for at least one second */
    Latencies run(ManagedChannel channel, BooleanSupplier going) throws InterruptedException {
        KVGrpc.KVStub store = KVGrpc.newStub(channel);
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        Latencies latencies = new Latencies();
        Semaphore waiting = new Semaphore(PUTS_AT_A_TIME);
        long began = System.nanoTime();
        for (long i = 0; i < perSecond || going.getAsBoolean(); i++) {
            long due = began + i * 1_000_000_000L / perSecond;
            for (long wait = due - System.nanoTime(); wait > 0; wait = due - System.nanoTime()) {
                LockSupport.parkNanos(wait);
            }
            waiting.acquire();
            // Measure from the scheduled time, so that a stall counts for all delayed puts (no coordinated omission).
            store.put(PutRequest.newBuilder().setKey(Filler.key("put/", i % keys)).setValue(value).build(),
                    new StreamObserver<>() {
                        @Override
                        public void onNext(PutResponse answer) {
                            latencies.add(System.nanoTime() - due);
                        }

                        @Override
                        public void onError(Throwable error) {
                            latencies.add(System.nanoTime() - due);
                            waiting.release();
                        }

                        @Override
                        public void onCompleted() {
                            waiting.release();
                        }
                    });
        }
        waiting.acquire(PUTS_AT_A_TIME);
        return latencies;
    }
}
