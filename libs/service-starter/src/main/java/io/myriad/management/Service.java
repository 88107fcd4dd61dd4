package io.myriad.management;

import java.io.IOException;

/** A service. Its constructor only prepares it: nothing runs and no request is sent before {@link #start}. */
public interface Service extends AutoCloseable {
    /**
     * Starts to work; called once.
     *
     * @throws IOException when a file or a port cannot be used; the message is for the user
     */
    void start() throws IOException;

    /** False after a failure that only a restart mends. Must not block. */
    default boolean isLive() { return true; }

    /** Stops, whether it was started or not; called once. */
    @Override
    void close();
}
