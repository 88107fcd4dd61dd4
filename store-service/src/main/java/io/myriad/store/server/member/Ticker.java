package io.myriad.store.server.member;

import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the periodic tasks of a member one after the other, on one thread. */
final class Ticker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Ticker.class);
    private static final long INTERVAL_MILLIS = 250;

    private final Runnable beforePause;
    private final List<Runnable> tasks;
    private final Thread thread;
    private volatile boolean closed;

    /** @param beforePause a task that also runs immediately after the start */
    Ticker(Runnable beforePause, List<Runnable> tasks) {
        this.beforePause = beforePause;
        this.tasks = tasks;
        this.thread = Thread.ofPlatform().name("store-ticker").daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            try {
                beforePause.run();
                Thread.sleep(INTERVAL_MILLIS);
                tasks.forEach(Runnable::run);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException | Error e) {
                log.error("Periodic task failed", e);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
