package io.myriad.starter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import org.jspecify.annotations.Nullable;

import io.myriad.metrics.MetricCatalog;
import io.myriad.metrics.MetricsText;

/**
 * What {@code /actuator/prometheus} serves. Micrometer appends {@code _total} to every counter and removes it from
 * gauges, which some of upstream's names contradict. Such a metric is served under both names, so that dashboards and
 * rules work with either page. The copy is untyped, because OpenMetrics has the same rule.
 */
final class UpstreamNames extends PrometheusRegistry {
    private static final String TOTAL = "_total";

    private final PrometheusRegistry meters;

    UpstreamNames(PrometheusRegistry meters) {
        this.meters = meters;
    }

    /** The registry without the copies. */
    PrometheusRegistry meters() {
        return meters;
    }

    @Override
    public MetricSnapshots scrape() {
        return withCopies(meters.scrape(), name -> true);
    }

    @Override
    public MetricSnapshots scrape(@Nullable Predicate<String> names) {
        return names == null ? scrape() : withCopies(meters.scrape(), names);
    }

    /** Also includes the collectors that are registered with this registry. */
    private MetricSnapshots withCopies(MetricSnapshots scraped, Predicate<String> names) {
        List<MetricSnapshot> all = new ArrayList<>(super.scrape().stream().toList());
        scraped.forEach(metric -> all.addAll(underAllNames(metric)));
        all.removeIf(metric -> !names.test(metric.getMetadata().getPrometheusName()));
        return new MetricSnapshots(all);
    }

    private static List<MetricSnapshot> underAllNames(MetricSnapshot metric) {
        String name = metric.getMetadata().getPrometheusName();
        if (metric instanceof GaugeSnapshot && isListed(name + TOTAL, "gauge")) {
            return List.of(metric, untyped(name + TOTAL, metric));
        }
        if (metric instanceof CounterSnapshot && name.endsWith(MetricsText.COUNTED)) {
            return List.of(metric, untyped(name.replace(MetricsText.COUNTED, TOTAL), metric));
        }
        if (metric instanceof CounterSnapshot && isListed(name, "counter")) {
            // Both copies are untyped: the client library treats the counters NAME and NAME_total as one metric.
            return List.of(untyped(name + TOTAL, metric), untyped(name, metric));
        }
        return List.of(metric);
    }

    private static boolean isListed(String name, String type) {
        MetricCatalog.Metric listed = MetricCatalog.named(name);
        return listed != null && listed.type().equals(type);
    }

    private static UnknownSnapshot untyped(String name, MetricSnapshot original) {
        UnknownSnapshot.Builder copy = UnknownSnapshot.builder().name(name).help(original.getMetadata().getHelp());
        for (DataPointSnapshot point : original.getDataPoints()) {
            double value = point instanceof CounterSnapshot.CounterDataPointSnapshot counter
                    ? counter.getValue()
                    : ((GaugeSnapshot.GaugeDataPointSnapshot) point).getValue();
            copy.dataPoint(new UnknownSnapshot.UnknownDataPointSnapshot(value, point.getLabels(), null));
        }
        return copy.build();
    }
}
