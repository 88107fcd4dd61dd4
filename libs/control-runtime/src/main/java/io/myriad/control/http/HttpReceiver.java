package io.myriad.control.http;

import java.io.IOException;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Receives an HTTP response. Calls are sequential, each happening-before the next, on threads that may block. A slow
 * receiver delays only its own stream.
 */
public interface HttpReceiver {
    /**
     * Receives the status and headers.
     *
     * @param fields returns a header's value by its lower-case name, or null
     */
    void head(int status, Function<String, @Nullable String> fields);

    /**
     * Returns the number of bytes after which a response's body may be only counted, which saves copying it. Called on the
     * event loop.
     */
    default long neededBytes(int status, Function<String, @Nullable String> fields) {
        return Long.MAX_VALUE;
    }

    /** Receives the size of the discarded part of a body, before {@link #end}. */
    default void discarded(long bytes) {}

    /** Receives a chunk of the body. The receiver owns the array. */
    void piece(byte[] data);

    /** Called when the response is complete. */
    void end();

    /**
     * Called if the response cannot be completed.
     *
     * @param why a {@link java.net.ConnectException} or {@link RefusedRequestException} if the server has not processed
     *         the request
     */
    void failed(IOException why);
}
