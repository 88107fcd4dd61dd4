package io.myriad.control.http;

/** A connection to one server, either over the network or in-process. Thread-safe. */
public interface ServerConnection extends AutoCloseable {
    /** Sends a request as soon as the connection is established. Failures are reported to the receiver. */
    HttpCall send(HttpRequest request, HttpReceiver receiver);

    /** Returns the maximum number of concurrent requests, or 0 if the connection accepts no new ones. */
    int capacity();

    /** Whether frequent writes are sent in batches, so that they need no stream each. */
    default boolean isBatching() {
        return false;
    }

    /** Whether the server is in another process, so that it can fall silent on its own. */
    default boolean isRemote() {
        return false;
    }

    /** Sends an HTTP/2 ping, and returns whether any frame has arrived since the last call. */
    default boolean ping() {
        return false;
    }

    /** Closes the connection immediately. In-flight requests fail. */
    @Override
    void close();
}
