package io.myriad.starter;

import java.io.IOException;
import java.io.UncheckedIOException;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the {@link Service} after the management server and stops it first, so that health is served during startup
 * and during a hand-over.
 */
final class ServiceLifecycle implements SmartLifecycle, DisposableBean {
    private final Service service;
    private volatile boolean running;
    private boolean closed;

    ServiceLifecycle(Service service) {
        this.service = service;
    }

    @Override
    public synchronized void start() {
        try {
            service.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        running = true;
    }

    @Override
    public boolean isRunning() { return running; }

    /** A service cannot be started a second time. */
    @Override
    public boolean isPauseable() { return false; }

    @Override
    public synchronized void stop() {
        running = false;
        if (!closed) {
            closed = true;
            service.close();
        }
    }

    /** Also closes a service that was never started, or failed to start. */
    @Override
    public void destroy() {
        stop();
    }
}
