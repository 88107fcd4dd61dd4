package io.myriad.control.http;

import java.io.IOException;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Receives an answer. Calls come one after the other on threads that may block, with memory effects of each visible to
 * the next. A slow receiver slows down its own stream only.
 */
public interface HttpReceiver {
    /**
     * The answer has begun.
     *
     * @param fields gives the value of a header by its name in lower case, or null
     */
    void head(int status, Function<String, @Nullable String> fields);

    /** A piece of the body; the array is the receiver's. */
    void piece(byte[] data);

    /** The answer is whole. */
    void end();

    /**
     * The answer will not be whole.
     *
     * @param why a {@link java.net.ConnectException} or {@link RefusedRequestException} when the server has not processed
     *            the request
     */
    void failed(IOException why);
}
