package io.myriad.apiserver.isolation;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
/**
 * Runs one of the API server's background tasks: periodically, and when triggered. A failure is logged, and the task
 * runs again. Every API server runs the same tasks, so their writes must be conditional.
 */
public final class ReconcileLoop implements AutoCloseable {
    /** The delay of a task that runs again only when it is triggered. */
    public static final Duration UNTIL_TRIGGERED = Duration.ofNanos(Long.MAX_VALUE);

    private static final Logger log = LoggerFactory.getLogger(ReconcileLoop.class);

    /** A task that may block. */
    public interface Task {
        /** Returns the delay until the next run. */
        Duration run() throws InterruptedException;
    }

    private final String action;
    private final Duration retry;
    private final Task task;
    private final Semaphore triggers = new Semaphore(0);
    private final Thread thread;
    private Duration delay = Duration.ZERO;
    private Duration minInterval = Duration.ZERO;
    private volatile boolean closed;

    /**
     * Creates a loop whose task chooses its own delays.
     *
     * @param action completes "Failed to ..." in the log, and names the thread
     * @param retry the delay after a failure
     */
    public ReconcileLoop(String action, Duration retry, Task task) {
        this.action = action;
        this.retry = retry;
        this.task = task;
        // A virtual thread would wait behind all queued requests.
        this.thread = Thread.ofPlatform().daemon().name(action.replace(' ', '-')).unstarted(this::run);
    }

    /** Returns a loop with a fixed delay between its runs. */
    public static ReconcileLoop every(Duration period, String action, Isolated.Step step) {
        return new ReconcileLoop(action, period, () -> {
            step.run();
            return period;
        });
    }

    /** Sets the shortest time between two runs, so that one run handles a burst of triggers. Call it before the start. */
    public ReconcileLoop atMostEvery(Duration interval) {
        minInterval = interval;
        return this;
    }

    public void start() {
        startAfter(Duration.ZERO);
    }

    public void startAfter(Duration initialDelay) {
        delay = initialDelay;
        thread.start();
    }

    /** Requests a run that begins after this call. Thread-safe. */
    public void trigger() {
        triggers.release();
    }

    private void run() {
        try {
            while (!closed) {
                var _ = triggers.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS);
                triggers.drainPermits();
                delay = retry;
                Isolated.run(log, action, () -> delay = task.run());
                Thread.sleep(minInterval);
                delay = delay.minus(minInterval);
            }
        } catch (InterruptedException e) {
            log.debug("Stopped the loop \"{}\"", action);
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
