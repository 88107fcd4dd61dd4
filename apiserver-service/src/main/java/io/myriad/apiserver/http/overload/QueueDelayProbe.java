package io.myriad.apiserver.http.overload;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the queueing delay of an executor by periodically submitting a probe task. It reports the minimum of the
 * recent samples: a pause delays only some probes, whereas overload delays all of them. Thread-safe.
 */
public final class QueueDelayProbe {
    private static final int SAMPLES = 5;

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final WindowedMinimum nanos = new WindowedMinimum(SAMPLES);

    public QueueDelayProbe(Executor executor, LongSupplier nanoTime) {
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /** Submits a probe task and records its queueing delay. */
    void probe() {
        long sent = nanoTime.getAsLong();
        executor.execute(() -> nanos.add(nanoTime.getAsLong() - sent));
    }

    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.get());
    }
}
