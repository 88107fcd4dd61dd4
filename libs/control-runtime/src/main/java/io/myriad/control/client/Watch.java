package io.myriad.control.client;

/** A running watch. */
public interface Watch extends AutoCloseable {
    /** Stops the watch. The listener's {@code closed} is called soon, unless it already has been. */
    @Override
    void close();
}
