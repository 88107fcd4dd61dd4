package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A request to a backend.
 *
 * @param headers without {@code Host} and those that frame the body
 * @param length the body's length, or -1 when it is not known
 * @param readTimeout how long the backend may be silent; zero for no limit
 */
public record BackendRequest(String method, RequestTarget target, HttpHeaders headers, Body body, long length,
        Duration readTimeout) {
    /** A request body that is read once, piece by piece. */
    public interface Body {
        /** Waits for the next piece; null at the end. */
        byte @Nullable [] next() throws IOException;
    }

    /** A request without a body or a timeout. */
    public BackendRequest(String method, RequestTarget target, HttpHeaders headers) {
        this(method, target, headers, () -> null, 0, Duration.ZERO);
    }

    /** This request with a body that is in memory. */
    public BackendRequest withBody(byte[] whole) {
        return withBody(new ArrayDeque<>(List.of(whole))::poll, whole.length);
    }

    /** This request with a body that is still arriving. */
    public BackendRequest withBody(Body pieces, long bytes) {
        return new BackendRequest(method, target, headers, pieces, bytes, readTimeout);
    }

    /** This request with a read timeout. */
    public BackendRequest withReadTimeout(Duration timeout) {
        return new BackendRequest(method, target, headers, body, length, timeout);
    }

    /** Whether sending it twice does no harm. */
    boolean isReplayable() {
        return length == 0 && List.of("GET", "HEAD", "OPTIONS").contains(method);
    }
}
