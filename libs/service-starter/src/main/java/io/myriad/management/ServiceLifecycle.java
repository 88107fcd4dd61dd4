package io.myriad.management;

import java.io.IOException;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the service when {@link PreparedService} requests it, and stops it before all other beans, so that it can
 * hand over while its health is still served.
 */
final class ServiceLifecycle implements SmartLifecycle, DisposableBean {
    private final Service service;
    private boolean running;
    private boolean closed;

    ServiceLifecycle(Service service) {
        this.service = service;
    }

    synchronized void begin() throws IOException {
        running = true;
        service.start();
    }

    @Override
    public boolean isAutoStartup() { return false; }

    @Override
    public void start() {
        throw new UnsupportedOperationException("a service is started by PreparedService");
    }

    @Override
    public synchronized boolean isRunning() { return running; }

    @Override
    public synchronized void stop() {
        running = false;
        if (!closed) {
            closed = true;
            service.close();
        }
    }

    /** Also of a service that was made and never started. */
    @Override
    public void destroy() {
        stop();
    }
}
