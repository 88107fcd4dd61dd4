package io.myriad.control.http;

/** A connection to one server: over the network, or without it to a server in this JVM. Thread-safe. */
public interface ServerConnection extends AutoCloseable {
    /** Sends a request as soon as the connection is established. The receiver hears of failures too. */
    HttpCall send(HttpRequest request, HttpReceiver receiver);

    /** How many requests it takes at a time; 0 when it takes no further ones. */
    int capacity();

    /** Closes it at once; requests under way fail. */
    @Override
    void close();
}
