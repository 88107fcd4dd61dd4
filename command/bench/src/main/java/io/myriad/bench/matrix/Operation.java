package io.myriad.bench.matrix;

/** The request of a cell on one server. A round sends a number of them; only {@link #send} is measured. */
interface Operation extends AutoCloseable {

    /** The number of clients, each of which sends its next request when it has a response. */
    int CLIENTS = 8;

    /** Prepares a round of this many requests. */
    default void before(int requests) throws InterruptedException {}

    /** Sends a request and reads its response. The client of a request is its number modulo {@link #CLIENTS}. */
    void send(int number) throws InterruptedException;

    /** Removes the objects that a round has left. */
    default void after(int requests) throws InterruptedException {}

    @Override
    default void close() throws InterruptedException {}
}
