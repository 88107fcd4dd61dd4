package io.myriad.apiserver.http.batch;

import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;
import io.myriad.apiserver.share.RequestContext;

/**
 * Collects the results of a batch's writes, and sends them together. Each result is charged to its user until it has been
 * sent, so a large one is not encoded before the client has read enough of the others. Thread-safe.
 */
final class BatchResponse {
    /** The longest time that a result waits for the other writes of its batch, which a webhook may delay. */
    private static final long FLUSH_MILLIS = 20;

    /** Results are sent in parts of at most this size, except for a larger result, which is sent alone. */
    private static final int MAX_PART_BYTES = 1 << 20;
    private static final int MAX_PARTS_IN_FLIGHT = 2;

    /** @param release releases the memory that is charged for the result */
    private record Unsent(BatchedResult result, Runnable release) {}

    @SuppressWarnings("ArrayRecordComponent") // the bytes are only passed on, never compared
    private record Part(byte[] bytes, Runnable release) {}

    private final HttpCall batch;
    private final CountDownLatch running;
    private final Queue<Unsent> unsent = new ArrayDeque<>();
    private long unsentBytes;

    BatchResponse(HttpCall batch, int writes) {
        this.batch = batch;
        this.running = new CountDownLatch(writes);
    }

    /** Returns the writer for the response to one write. */
    ResponseWriter writer(int index) {
        return new ItemWriter(index);
    }

    /** Records that the handler of a write has returned. */
    void handled() {
        running.countDown();
    }

    /** Sends the results, and blocks until all writes have been handled. */
    void send() {
        batch.responseHeaders().set(HttpHeaderNames.CONTENT_TYPE, Batch.MEDIA_TYPE);
        try {
            if (awaitAll() && unsentBytes() <= MAX_PART_BYTES) {
                Part all = take();
                batch.whenSent(all.release);
                batch.respond(200, all.bytes);
            } else {
                stream(batch.stream(200, -1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the listener has closed the connection
        }
    }

    private void stream(ResponseStream stream) throws InterruptedException {
        Semaphore parts = new Semaphore(MAX_PARTS_IN_FLIGHT);
        // After a disconnect, the remaining results are written without waiting, which releases them.
        stream.onClosed(() -> parts.release(Batch.MAX_WRITES));
        boolean complete = running.getCount() == 0;
        while (true) {
            while (hasUnsent()) {
                parts.acquire();
                Part part = take();
                Runnable release = part.release;
                stream.write(Unpooled.wrappedBuffer(part.bytes), stream.closeIfUnread(() -> {
                    release.run();
                    parts.release();
                }));
                if (!complete || hasUnsent()) {
                    stream.flush();
                }
            }
            if (complete) {
                stream.end();
                return;
            }
            complete = awaitAll();
        }
    }

    private boolean awaitAll() throws InterruptedException {
        return running.await(FLUSH_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void add(Unsent one) {
        unsent.add(one);
        unsentBytes += one.result.body().length;
    }

    private synchronized boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    private synchronized long unsentBytes() {
        return unsentBytes;
    }

    private Part take() {
        List<BatchedResult> results = new ArrayList<>();
        List<Runnable> releases = new ArrayList<>();
        synchronized (this) {
            long bytes = 0;
            while (!unsent.isEmpty()
                    && (results.isEmpty() || bytes + unsent.element().result.body().length <= MAX_PART_BYTES)) {
                Unsent next = unsent.remove();
                bytes += next.result.body().length;
                results.add(next.result);
                releases.add(next.release);
            }
            unsentBytes -= bytes;
        }
        return new Part(BatchedResult.encode(results), () -> releases.forEach(Runnable::run));
    }

    private final class ItemWriter implements ResponseWriter {
        private final int index;
        private Runnable release = () -> {};

        ItemWriter(int index) {
            this.index = index;
        }

        @Override
        public SocketAddress remoteAddress() {
            return batch.remoteAddress();
        }

        @Override
        public void closeConnectionGracefully() {
            batch.closeConnectionGracefully();
        }

        @Override
        public boolean serves(RequestContext request, boolean essential) {
            return batch.classified(request, () -> false, essential);
        }

        @Override
        public boolean isAbandoned() { return batch.isAbandoned(); }

        @Override
        public void whenSent(Runnable action) {
            release = action;
        }

        @Override
        public void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody) {
            add(new Unsent(new BatchedResult(index, code, headers.get(HttpHeaderNames.CONTENT_TYPE, ""),
                    headers.get(HttpHeaderNames.RETRY_AFTER, ""), answer), release));
        }
    }
}
