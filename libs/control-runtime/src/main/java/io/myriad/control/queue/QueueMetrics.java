package io.myriad.control.queue;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Work queue metrics with client-go's names. There is one instance per queue name for the life of the process; the
 * queue of each leadership term is attached with {@link #watch}.
 */
public final class QueueMetrics {
    private static final double NANOS = 1e9;
    private static final int BOUND_COUNT = 10;
    /**
     * Buckets from 10 ns in factors of ten, with upstream's rounding errors, because alerting rules match the
     * {@code le} label as text.
     */
    private static final double[] BOUNDS = DoubleStream.iterate(10e-9, bound -> bound * 10).limit(BOUND_COUNT)
            .toArray();

    private final Counter adds;
    private final Counter retries;
    private final DistributionSummary waits;
    private final DistributionSummary works;
    private final AtomicReference<@Nullable WorkQueue<?>> queue = new AtomicReference<>();

    public QueueMetrics(String name, MeterRegistry registry) {
        this.adds = registry.counter("workqueue_adds", "name", name);
        this.retries = registry.counter("workqueue_retries", "name", name);
        this.waits = seconds("workqueue_queue_duration_seconds", name, registry);
        this.works = seconds("workqueue_work_duration_seconds", name, registry);
        gauge("workqueue_depth", WorkQueue::depth, name, registry);
        gauge("workqueue_longest_running_processor_seconds", held -> held.workingSeconds().max().orElse(0), name,
                registry);
        gauge("workqueue_unfinished_work_seconds", held -> held.workingSeconds().sum(), name, registry);
        QueueDelays.register(registry, name, () -> {
            WorkQueue<?> held = queue.get();
            return held == null ? 0 : held.delaySeconds();
        });
    }

    private static DistributionSummary seconds(String metric, String name, MeterRegistry registry) {
        return DistributionSummary.builder(metric).tag("name", name).serviceLevelObjectives(BOUNDS)
                .register(registry);
    }

    private void gauge(String metric, ToDoubleFunction<WorkQueue<?>> value, String name, MeterRegistry registry) {
        Gauge.builder(metric, queue, current -> {
            WorkQueue<?> held = current.get();
            return held == null ? 0 : value.applyAsDouble(held);
        }).tag("name", name).register(registry);
    }

    /** Sets the queue whose depth and unfinished work are reported, or null for none. */
    public void watch(@Nullable WorkQueue<?> newQueue) {
        queue.set(newQueue);
    }

    void added() {
        adds.increment();
    }

    void retried() {
        retries.increment();
    }

    void taken(long waitedNanos) {
        waits.record(waitedNanos / NANOS);
    }

    void worked(long workedNanos) {
        works.record(workedNanos / NANOS);
    }
}
