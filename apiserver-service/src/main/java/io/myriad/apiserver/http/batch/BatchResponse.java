package io.myriad.apiserver.http.batch;

import java.io.OutputStream;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.stream.NettyStream;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;

/** Collects the results of a batch's writes, and sends them together. Thread-safe. */
final class BatchResponse {
    /** The longest time that a result waits for the other writes of its batch, which a webhook may delay. */
    private static final long FLUSH_MILLIS = 20;

    private final HttpCall batch;
    private final CountDownLatch running;
    private List<BatchedResult> unsent = new ArrayList<>();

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
            if (awaitAll()) {
                batch.respond(200, take());
            } else {
                stream(batch.stream(200, -1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the listener has closed the connection
        }
    }

    private void stream(ResponseStream stream) throws InterruptedException {
        do {
            byte[] results = take();
            if (results.length > 0) {
                stream.write(Unpooled.wrappedBuffer(results));
                stream.flush();
            }
        } while (!awaitAll());
        stream.write(Unpooled.wrappedBuffer(take()));
        stream.end();
    }

    private boolean awaitAll() throws InterruptedException {
        return running.await(FLUSH_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void add(BatchedResult result) {
        unsent.add(result);
    }

    private byte[] take() {
        List<BatchedResult> results;
        synchronized (this) {
            results = unsent;
            unsent = new ArrayList<>();
        }
        return BatchedResult.encode(results);
    }

    private final class ItemWriter implements ResponseWriter {
        private final int index;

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
        public void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody) {
            add(new BatchedResult(index, code, headers.get(HttpHeaderNames.CONTENT_TYPE, ""),
                    headers.get(HttpHeaderNames.RETRY_AFTER, ""), answer));
        }

        @Override
        public ResponseStream stream(int code, HttpHeaders headers, long contentLength) {
            throw notStreamed();
        }

        @Override
        public ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form) {
            throw notStreamed();
        }

        @Override
        public ResponseStream duplexWebSocket(HttpHeaders headers, OutputStream messages) {
            throw notStreamed();
        }

        @Override
        public ResponseStream tunnel(HttpHeaders headers, OutputStream server) {
            throw notStreamed();
        }

        private static IllegalStateException notStreamed() {
            return new IllegalStateException("the response to a batched write cannot be streamed");
        }
    }
}
