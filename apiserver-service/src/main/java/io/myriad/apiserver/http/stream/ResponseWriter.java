package io.myriad.apiserver.http.stream;

import java.io.OutputStream;
import java.net.SocketAddress;

import io.netty.handler.codec.http.HttpHeaders;

/** Sends the response of a request to a remote or in-process client. Thread-safe. */
public interface ResponseWriter {
    SocketAddress remoteAddress();

    /** Runs the request's handler. A whole answer that it gives may be delivered after it. */
    default void during(Runnable handler) {
        handler.run();
    }

    /** Runs an action if the client leaves before the response has begun. In-process clients cannot be seen leaving. */
    default void onAbandoned(Runnable action) {}

    /** Asks the client to use another connection for its next request; those under way go on. */
    void closeConnectionGracefully();

    /** Answers with a whole body. */
    void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody);

    /** Begins an answer whose body follows; {@code contentLength} is -1 when it is not known. */
    ResponseStream stream(int code, HttpHeaders headers, long contentLength);

    /** Turns the connection into a WebSocket, which is all it will ever be. */
    ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form);

    /** Turns the connection into a WebSocket for binary messages; those of the client go to {@code messages}. */
    ResponseStream dialogue(HttpHeaders headers, OutputStream messages);

    /** Answers 101 and turns the connection into a tunnel: what the client sends from now on goes to {@code server}. */
    ResponseStream tunnel(HttpHeaders headers, OutputStream server);
}
