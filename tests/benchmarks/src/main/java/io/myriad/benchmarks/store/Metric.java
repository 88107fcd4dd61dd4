package io.myriad.benchmarks.store;

import java.util.Map;

/** A measured quantity, with its unit. */
enum Metric {
    RATE("per second"),
    MEGABYTES_PER_SECOND("MB/s"),
    SERVER_MICROS("µs of server CPU each"),
    P50_MILLIS("p50, ms"),
    P99_MILLIS("p99, ms"),
    MAX_MILLIS("slowest, ms"),
    MEMORY("MiB resident"),
    EXTRA_MEMORY("MiB more at the peak"),
    SECONDS("s"),
    STOP_SECONDS("s to stop"),
    RESTART_SECONDS("s to start again");

    private final String unit;

    Metric(String unit) {
        this.unit = unit;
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
}
