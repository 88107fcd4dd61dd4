package io.myriad.apiserver.http.stream;

/** A part of a body that is gathered before it is sent. Used by one thread. */
public interface BodyChunk {
    /** Takes as many bytes as there is room for; returns how many. */
    int add(byte[] bytes, int offset, int length);

    boolean isEmpty();

    boolean isFull();

    /** Sends it, and runs {@code sent} when it has left or was dropped. */
    void send(Runnable sent);

    /** Forgets what it has. */
    void drop();
}
