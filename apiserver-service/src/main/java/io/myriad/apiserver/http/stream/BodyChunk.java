package io.myriad.apiserver.http.stream;

/** A buffer for a part of a response body. Used by one thread. */
public interface BodyChunk {
    /** Appends as many bytes as fit, and returns their number. */
    int add(byte[] bytes, int offset, int length);

    boolean isEmpty();

    boolean isFull();

    /** Sends the chunk, and runs {@code sent} once it has been written or dropped. */
    void send(Runnable sent);

    /** Discards the chunk's content. */
    void drop();
}
