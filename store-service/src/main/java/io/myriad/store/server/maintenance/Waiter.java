package io.myriad.store.server.maintenance;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The waits of a defragmentation. Each throws as soon as the member stops. */
public final class Waiter {

    /** The interval for conditions that are cheap to check. */
    public static final Duration POLL = Duration.ofMillis(10);
    /** How long a required condition may stay false. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Object monitor = new Object();
    private volatile boolean closed;

    /** A condition that may need the disk. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws IOException;
    }

    static IOException stopping() {
        return new IOException("the member is stopping");
    }

    /** Waits for a condition, and throws with the given message if it does not come to hold. */
    public void require(Condition condition, Duration interval, String otherwise) throws IOException {
        if (!await(condition, interval, LIMIT)) {
            throw new IOException(otherwise);
        }
    }

    /** Returns whether a condition has come to hold within a time limit. */
    public boolean await(Condition condition, Duration interval, Duration limit) throws IOException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start > limit.toNanos()) {
                return false;
            }
            pause(interval);
        }
        return true;
    }

    /** Waits for work of another thread, whose duration depends on the size of the data. */
    public void join(CompletableFuture<?> work) throws IOException {
        while (!work.isDone()) {
            pause(POLL);
        }
    }

    void pause(Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        synchronized (monitor) {
            try {
                while (!closed && end - System.nanoTime() > 0) {
                    TimeUnit.NANOSECONDS.timedWait(monitor, end - System.nanoTime());
                }
            } catch (InterruptedException e) {
                closed = true;
            }
        }
        if (closed) {
            throw stopping();
        }
    }

    boolean isClosed() { return closed; }

    void close() {
        synchronized (monitor) {
            closed = true;
            monitor.notifyAll();
        }
    }
}
