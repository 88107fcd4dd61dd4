package io.myriad.starter;

import java.io.IOException;

import io.myriad.starter.actuator.ServiceLiveness;

/**
 * The bean that runs a service. Its constructor only prepares it: no thread runs and no request is sent before
 * {@link #start}.
 */
public interface Service extends ServiceLiveness, AutoCloseable {
    /**
     * Starts the service; called once.
     *
     * @throws IOException if a file or a port cannot be used; the message is shown to the user
     */
    void start() throws IOException;

    @Override
    default boolean isLive() { return true; }

    /**
     * Stops the service, whether or not it was started. {@link ServiceLifecycle} calls it once, so the bean is declared
     * with {@code destroyMethod = ""}.
     */
    @Override
    void close();
}
