package io.myriad.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The results of a component's health checks, as served at {@code /metrics/slis}. Thread-safe. */
public final class HealthMetrics implements Supplier<String> {
    public static final String PATH = "/metrics/slis";

    private static final class Results {
        private final LongAdder passed = new LongAdder();
        private final LongAdder failed = new LongAdder();
        private volatile boolean good;
    }

    /** Keyed by the metric labels of the check. */
    private final Map<String, Results> checks = new ConcurrentSkipListMap<>();

    /**
     * Records the result of a check.
     *
     * @param endpoint such as {@code readyz}
     */
    public void answered(String endpoint, String check, boolean good) {
        Results results = checks.computeIfAbsent("name=\"" + check + "\",type=\"" + endpoint + "\"",
                first -> new Results());
        results.good = good;
        (good ? results.passed : results.failed).increment();
    }

    @Override
    public String get() {
        StringBuilder out = new StringBuilder(MetricCatalog.header("kubernetes_healthcheck"));
        checks.forEach((labels, results) -> out.append("kubernetes_healthcheck{").append(labels).append("} ")
                .append(results.good ? 1 : 0).append('\n'));
        out.append(MetricCatalog.header("kubernetes_healthchecks_total"));
        checks.forEach((labels, results) -> {
            write(out, labels, "error", results.failed.sum());
            write(out, labels, "success", results.passed.sum());
        });
        return out.toString();
    }

    private static void write(StringBuilder out, String labels, String status, long count) {
        if (count > 0) {
            out.append("kubernetes_healthchecks_total{").append(labels).append(",status=\"").append(status)
                    .append("\"} ").append(count).append('\n');
        }
    }
}
