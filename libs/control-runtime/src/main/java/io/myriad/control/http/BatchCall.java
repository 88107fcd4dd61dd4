package io.myriad.control.http;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.api.batch.BatchedWrite;
import io.myriad.api.codec.MalformedException;

/** The HTTP request that carries a batch. It passes each result to the receiver of its write, on a thread of its own. */
final class BatchCall implements HttpReceiver {
    private final List<QueuedWrite> writes;
    private final Executor threads;
    private final IntConsumer onRejected;
    private final BatchedResult.Decoder decoder = new BatchedResult.Decoder();
    private final BitSet answered = new BitSet();
    private boolean reading;

    /** @param onRejected called if no write was processed, with the status code */
    BatchCall(List<QueuedWrite> writes, Executor threads, IntConsumer onRejected) {
        this.writes = writes;
        this.threads = threads;
        this.onRejected = onRejected;
    }

    /** Sends the batch. It is cancelled when all its writes are. */
    void send(ServerConnection connection) {
        List<String> fields = new ArrayList<>(writes.getFirst().sharedFields());
        fields.addAll(List.of("content-type", Batch.MEDIA_TYPE));
        HttpRequest request = new HttpRequest("POST", Batch.PATH, fields,
                BatchedWrite.encode(writes.stream().map(QueuedWrite::item).toList()));
        AtomicInteger wanted = new AtomicInteger(writes.size());
        CompletableFuture<HttpCall> call = new CompletableFuture<>();
        // Set before the request is sent, so that it cannot replace the action of a write that is sent again.
        writes.forEach(write -> write.onCancel(() -> {
            if (wanted.decrementAndGet() == 0) {
                var _ = call.thenAccept(HttpCall::cancel);
            }
        }));
        call.complete(connection.send(request, this));
    }

    @Override
    public void head(int status, Function<String, @Nullable String> fields) {
        if (status == 200 && Batch.MEDIA_TYPE.equals(fields.apply("content-type"))) {
            reading = true;
        } else if (status >= 300 && status < 500) {
            answered.set(0, writes.size());
            onRejected.accept(status);
        } else {
            failed(new IOException("unexpected response to a batch: status " + status));
        }
    }

    @Override
    public void piece(byte[] data) {
        try {
            if (reading) {
                decoder.accept(data, this::deliver);
            }
        } catch (MalformedException e) {
            failed(new IOException("invalid response to a batch: " + e.getMessage(), e));
        }
    }

    private void deliver(BatchedResult result) {
        int index = result.index();
        if (index < 0 || index >= writes.size() || answered.get(index)) {
            throw new MalformedException("unexpected result " + index);
        }
        answered.set(index);
        threads.execute(() -> writes.get(index).complete(result));
    }

    @Override
    public void end() {
        if (answered.cardinality() < writes.size()) {
            failed(new IOException("the response to a batch is incomplete"));
        }
    }

    @Override
    public void failed(IOException why) {
        reading = false;
        for (int i = answered.nextClearBit(0); i < writes.size(); i = answered.nextClearBit(i + 1)) {
            QueuedWrite write = writes.get(i);
            threads.execute(() -> write.fail(why));
        }
        answered.set(0, writes.size());
    }
}
