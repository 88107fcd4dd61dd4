package io.myriad.benchmarks.store;

import java.util.Map;

import io.myriad.benchmarks.Latencies;

/** A measured quantity, with its unit and whether higher is better. */
enum Metric {
    RATE("per second", true),
    MEGABYTES_PER_SECOND("MB/s", true),
    SERVER_MICROS("µs of server CPU each", false),
    P50_MILLIS("p50, ms", false),
    P99_MILLIS("p99, ms", false),
    MAX_MILLIS("slowest, ms", false),
    MEMORY("MiB resident", false),
    EXTRA_MEMORY("MiB more at the peak", false),
    SECONDS("s", false);

    private final String unit;
    private final boolean higherIsBetter;

    Metric(String unit, boolean higherIsBetter) {
        this.unit = unit;
        this.higherIsBetter = higherIsBetter;
    }

    /** Records the median, 99th percentile and maximum latency. */
    static void putLatencies(Latencies latencies, Map<Metric, Double> figures) {
        figures.put(P50_MILLIS, latencies.millis(0.5));
        figures.put(P99_MILLIS, latencies.millis(0.99));
        figures.put(MAX_MILLIS, latencies.millis(1));
    }

    String unit() {
        return unit;
    }

    boolean higherIsBetter() {
        return higherIsBetter;
    }
}
