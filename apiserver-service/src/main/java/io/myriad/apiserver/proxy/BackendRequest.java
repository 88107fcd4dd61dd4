package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A request to a backend.
 *
 * @param headers the headers, without {@code Host} and the framing headers
 * @param length the body's length, or -1 if it is unknown
 * @param readTimeout the read timeout; zero for none
 */
public record BackendRequest(String method, RequestTarget target, HttpHeaders headers, Body body, long length,
        Duration readTimeout) {
    /** A request body that is read once, in chunks. */
    public interface Body {
        /** Waits for the next chunk; null at the end of the body. */
        byte @Nullable [] next() throws IOException;
    }

    /** A body that is in memory. */
    private record Whole(Queue<byte[]> pieces) implements Body {
        @Override
        public byte @Nullable [] next() {
            return pieces.poll();
        }
    }

    /** A request without a body or a timeout. */
    public BackendRequest(String method, RequestTarget target, HttpHeaders headers) {
        this(method, target, headers, () -> null, 0, Duration.ZERO);
    }

    /** Returns this request with a body that is in memory. */
    public BackendRequest withBody(byte[] whole) {
        return withBody(new Whole(new ArrayDeque<>(List.of(whole))), whole.length);
    }

    /** Returns this request with a streamed body. */
    public BackendRequest withBody(Body pieces, long bytes) {
        return new BackendRequest(method, target, headers, pieces, bytes, readTimeout);
    }

    /** Returns this request with a read timeout. */
    public BackendRequest withReadTimeout(Duration timeout) {
        return new BackendRequest(method, target, headers, body, length, timeout);
    }

    /** Whether the body can be read without waiting. */
    boolean isInMemory() {
        return length == 0 || body instanceof Whole;
    }

    /** Whether the request is safe to retry. */
    boolean isReplayable() {
        return length == 0 && List.of("GET", "HEAD", "OPTIONS").contains(method);
    }
}
