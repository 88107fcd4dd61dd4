package io.myriad.apiserver.http.call;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.value.GoDuration;

/**
 * Interrupts requests that exceed {@code --request-timeout} or a shorter {@code timeout} parameter. Requests are
 * checked periodically, because a timer per request would cost as much as a small request.
 */
public final class RequestDeadlines implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 100;

    private final long timeoutNanos;
    private final Set<Deadline> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("request-deadlines").factory());

    public RequestDeadlines(Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
        timer.scheduleWithFixedDelay(this::interruptExpired, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The deadline of an in-flight request, which applies to its thread until {@link #close}. */
    public final class Deadline implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final long startNanos = System.nanoTime();
        private final long limitNanos;
        private boolean closed;
        private boolean expired;

        private Deadline(long limitNanos) {
            this.limitNanos = limitNanos;
        }

        /** Whether the request timed out before it was closed. */
        public synchronized boolean isExpired() {
            return expired;
        }

        private synchronized void interruptIfExpired(long nowNanos) {
            if (!closed && !expired && nowNanos - startNanos > limitNanos) {
                expired = true;
                thread.interrupt();
            }
        }

        /** Cancels the deadline, so that the thread is no longer interrupted. */
        @Override
        public synchronized void close() {
            closed = true;
            running.remove(this);
            if (expired) {
                // The thread's next task must not see the interrupt.
                Thread.interrupted();
            }
        }
    }

    /**
     * Starts the deadline of a request on the current thread.
     *
     * @param wanted the {@code timeout} parameter, such as {@code 5s}, or empty
     * @throws StatusException 400 if it is not a valid duration
     */
    public Deadline begin(String wanted) {
        long limitNanos = timeoutNanos;
        if (!wanted.isEmpty()) {
            try {
                long nanos = GoDuration.parse(wanted);
                limitNanos = nanos > 0 ? Math.min(nanos, timeoutNanos) : timeoutNanos;
            } catch (IllegalArgumentException e) {
                throw new StatusException(Status.badRequest(
                        "invalid timeout specified in the request URL - " + e.getMessage()));
            }
        }
        Deadline one = new Deadline(limitNanos);
        running.add(one);
        return one;
    }

    private void interruptExpired() {
        long now = System.nanoTime();
        running.forEach(one -> one.interruptIfExpired(now));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
