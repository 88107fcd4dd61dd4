package io.myriad.apiserver.http.stream;

import java.io.OutputStream;
import java.net.SocketAddress;

import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.share.RequestContext;

/** Sends the response of a request to a remote or in-process client. Thread-safe. */
public interface ResponseWriter {
    SocketAddress remoteAddress();

    /** Whether the client runs in this JVM. */
    default boolean isInProcess() { return false; }

    /** Runs the request's handler. A complete response that it sends may be delivered after it returns. */
    default void runHandler(Runnable handler) {
        handler.run();
    }

    /**
     * Runs an action if the client disconnects before the response has started. Not supported for in-process clients.
     */
    default void onAbandoned(Runnable action) {}

    /**
     * Charges the connection's costs to a request from now on.
     *
     * @param essential whether its user may use the reserve of connections
     * @return false if the connection belongs to that reserve, and its user does not
     */
    default boolean serves(RequestContext request, boolean essential) {
        return true;
    }

    /** Whether the client has disconnected. */
    default boolean isAbandoned() { return false; }

    /** Runs an action, at least once, when the response that is about to start has been sent or dropped. */
    default void whenSent(Runnable action) {
        action.run();
    }

    /** Asks the client to use another connection for new requests; in-flight requests continue. */
    void closeConnectionGracefully();

    /** Sends a response with a complete body. */
    void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody);

    /** Starts a streamed response; {@code contentLength} is -1 if it is unknown. */
    default ResponseStream stream(int code, HttpHeaders headers, long contentLength) {
        throw new IllegalStateException("this response cannot be streamed");
    }

    /** Upgrades the connection to a send-only WebSocket. */
    default ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form) {
        throw new IllegalStateException("this response cannot switch protocols");
    }

    /** Upgrades the connection to a bidirectional binary WebSocket; the client's messages go to {@code messages}. */
    default ResponseStream duplexWebSocket(HttpHeaders headers, OutputStream messages) {
        throw new IllegalStateException("this response cannot switch protocols");
    }

    /** Responds with 101 and turns the connection into a tunnel; the client's data then goes to {@code server}. */
    default ResponseStream tunnel(HttpHeaders headers, OutputStream server) {
        throw new IllegalStateException("this response cannot switch protocols");
    }
}
