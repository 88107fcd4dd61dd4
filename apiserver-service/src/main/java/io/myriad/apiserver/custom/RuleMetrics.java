package io.myriad.apiserver.custom;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import io.myriad.api.version.Features;
import io.myriad.cel.validation.CelEngine;

/** Metrics for compiling and evaluating CEL validation rules, with kube-apiserver's names. */
public final class RuleMetrics {
    /** The default buckets of the Prometheus Go client, in milliseconds. */
    private static final Duration[] BOUNDS = LongStream.of(5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000)
            .mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    private RuleMetrics() {}

    /** Returns a CEL engine that records its metrics in the registry. */
    public static CelEngine engine(Features features, MeterRegistry registry) {
        return new CelEngine(features, timer("apiserver_cel_compilation_duration_seconds", registry),
                timer("apiserver_cel_evaluation_duration_seconds", registry));
    }

    private static LongConsumer timer(String name, MeterRegistry registry) {
        Timer timer = Timer.builder(name).serviceLevelObjectives(BOUNDS).register(registry);
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }
}
