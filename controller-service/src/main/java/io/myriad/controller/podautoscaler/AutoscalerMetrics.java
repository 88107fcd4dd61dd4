package io.myriad.controller.podautoscaler;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

/** The metrics of autoscalers, with upstream's names, labels and buckets. */
final class AutoscalerMetrics {
    private static final String PREFIX = "horizontal_pod_autoscaler_controller_";
    /** Exponential histogram buckets, starting at 1 ms. */
    private static final Duration[] BOUNDS = IntStream.range(0, 15).mapToObj(i -> Duration.ofMillis(1L << i))
            .toArray(Duration[]::new);

    /** The {@code error} label: whether a failure is due to the autoscaler's spec or is internal. */
    enum Fault {
        NONE("none"), SPEC("spec"), INTERNAL("internal");

        private final String label;

        Fault(String label) {
            this.label = label;
        }
    }

    private final MeterRegistry registry;

    AutoscalerMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Records a reconciliation that changed the replica count by {@code difference}. */
    void reconciled(int difference, Fault fault, long startNanos) {
        count("reconciliations_total", "reconciliation_duration_seconds", tags(difference, fault), startNanos);
    }

    /** Records the computation of one metric, which proposed {@code difference} additional replicas. */
    void computed(String metricType, int difference, Fault fault, long startNanos) {
        count("metric_computation_total", "metric_computation_duration_seconds",
                tags(difference, fault).and("metric_type", metricType), startNanos);
    }

    private static Tags tags(int difference, Fault fault) {
        return Tags.of("action", difference > 0 ? "scale_up" : difference < 0 ? "scale_down" : "none", "error",
                fault.label);
    }

    private void count(String counter, String timer, Tags tags, long startNanos) {
        registry.counter(PREFIX + counter, tags).increment();
        Timer.builder(PREFIX + timer).tags(tags).serviceLevelObjectives(BOUNDS).register(registry)
                .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }
}
