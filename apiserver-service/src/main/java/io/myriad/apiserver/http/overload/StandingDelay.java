package io.myriad.apiserver.http.overload;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how long tasks wait for an executor, by sending it one now and then. The least of the last few delays counts:
 * a pause delays some tasks and not the next, while under too much load each one waits. Thread-safe.
 */
public final class StandingDelay {
    private static final int SAMPLES = 5;

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final RecentLeast nanos = new RecentLeast(SAMPLES);

    public StandingDelay(Executor executor, LongSupplier nanoTime) {
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /** Takes a sample. */
    void probe() {
        long sent = nanoTime.getAsLong();
        executor.execute(() -> nanos.add(nanoTime.getAsLong() - sent));
    }

    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.get());
    }
}
