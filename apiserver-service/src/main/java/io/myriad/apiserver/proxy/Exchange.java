package io.myriad.apiserver.proxy;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import org.jspecify.annotations.Nullable;

/**
 * One request to a backend and its response. Reads and writes block, which gives back pressure in both directions. It
 * belongs to one thread, except for {@link #abort}.
 */
public final class Exchange implements AutoCloseable {
    /** The sockets' buffers take a body of this size, even if the backend responds without reading it. */
    private static final int BUFFERED_BODY_BYTES = 64 << 10;
    /** As in Go's client, a connection is closed if its upload has not ended this long after the response. */
    private static final long UPLOAD_END_MILLIS = 50;

    private final BackendClient pool;
    private final Backend backend;
    private final CountDownLatch requestSent = new CountDownLatch(1);
    private @Nullable BackendConnection connection;
    private @Nullable BackendResponse response;
    private boolean aborted;

    Exchange(BackendClient pool, Backend backend) {
        this.pool = pool;
        this.backend = backend;
    }

    /** Sends the request and waits for the response headers. */
    public BackendResponse send(BackendRequest request) throws IOException {
        pool.requireAllowed(backend);
        BackendConnection idle = pool.take(backend);
        if (idle != null && use(idle).isIdle()) {
            try {
                return send(request, idle);
            } catch (IOException e) {
                // The backend may have closed the idle connection concurrently with the request; retry if that is safe.
                if (!request.isReplayable() || e instanceof SocketTimeoutException
                        || response != null && response.hasBegun()) {
                    throw e;
                }
            }
        }
        BackendConnection fresh = use(new BackendConnection(backend));
        fresh.connect();
        return send(request, fresh);
    }

    private synchronized BackendConnection use(BackendConnection next) throws IOException {
        if (connection != null) {
            connection.close();
        }
        connection = next;
        if (aborted) {
            throw new IOException("context canceled");
        }
        return next;
    }

    private BackendResponse send(BackendRequest request, BackendConnection over) throws IOException {
        closeResponse();
        BackendResponse received = new BackendResponse(over.input(request.readTimeout()), request.method());
        response = received;
        OutputStream out = over.output();
        if (request.isInMemory() && request.length() <= BUFFERED_BODY_BYTES) {
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            write(request, whole);
            whole.writeTo(out);
        } else {
            // Upload concurrently, because a backend may respond before it has read the whole body.
            Thread.ofVirtual().name("apiserver-proxy-upload").start(() -> upload(request, out));
        }
        received.readHead();
        return received;
    }

    private void upload(BackendRequest request, OutputStream out) {
        try {
            write(request, out);
        } catch (IOException e) {
            // The response reader gets either the backend's response or the same failure.
        }
    }

    private void write(BackendRequest request, OutputStream out) throws IOException {
        HttpHeaders headers = new DefaultHttpHeaders().add("Host", backend.authority()).add(request.headers());
        if (request.length() < 0) {
            headers.set("Transfer-Encoding", "chunked");
        } else if (!request.isReplayable()) {
            headers.set("Content-Length", request.length());
        }
        try (BlockingCodec encoder = new BlockingCodec(new HttpRequestEncoder())) {
            encoder.encode(new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()),
                    request.target().toString(), headers), out);
            for (byte[] piece = next(request); piece != null; piece = next(request)) {
                encoder.encode(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)), out);
            }
            encoder.encode(LastHttpContent.EMPTY_LAST_CONTENT, out);
        }
        requestSent.countDown();
    }

    private byte @Nullable [] next(BackendRequest request) throws IOException {
        try {
            return request.body().next();
        } catch (IOException e) {
            abort();
            throw e;
        }
    }

    /** Returns the stream to the backend after a protocol upgrade. Closing it aborts the exchange. */
    public synchronized OutputStream upgraded() throws IOException {
        if (connection == null) {
            throw new IOException("connection closed");
        }
        return new FilterOutputStream(connection.output()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() {
                abort();
            }
        };
    }

    /** Makes blocked and later reads and writes fail. Any thread may call it; it does nothing after {@link #close}. */
    public synchronized void abort() {
        aborted = true;
        if (connection != null) {
            connection.close();
        }
    }

    /** Returns the connection to the pool if both messages are complete, and closes it otherwise. */
    @Override
    public void close() {
        // The wait must not hold the lock, which event loops take to abort.
        close(response != null && response.allowsReuse() && isRequestSent());
    }

    private synchronized void close(boolean complete) {
        if (connection != null && !aborted && complete) {
            pool.release(connection);
        } else {
            abort();
        }
        connection = null;
        closeResponse();
    }

    /** Waits briefly, since the response can arrive before the uploading thread has returned from its last write. */
    private boolean isRequestSent() {
        try {
            return requestSent.await(UPLOAD_END_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void closeResponse() {
        if (response != null) {
            response.release();
            response = null;
        }
    }
}
