package io.myriad.store.server.member;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.metrics.MetricCatalog;
import io.myriad.metrics.MetricsText;

import static org.assertj.core.api.Assertions.assertThat;

class EtcdTextFormatTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Test
    void everyCounterAndGaugeOfTheStoreKeepsItsName() {
        registry.config().meterFilter(MetricCatalog.descriptions());
        var metrics = MetricCatalog.all().stream()
                .filter(metric -> metric.section().equals("Store") && !metric.type().equals("histogram")).toList();
        for (MetricCatalog.Metric metric : metrics) {
            if (metric.type().equals("counter")) {
                registry.counter(metric.name()).increment();
            } else {
                Gauge.builder(metric.name(), () -> 1).register(registry);
            }
        }

        String page = EtcdTextFormat.of(registry.scrape());

        assertThat(metrics).isNotEmpty().allSatisfy(
                metric -> assertThat(page).contains(MetricCatalog.header(metric.name()) + metric.name() + " 1\n"));
    }

    @Test
    void valuesHaveNoExponentAndNoTrailingZeros() {
        assertThat(EtcdTextFormat.of("# HELP a Since 1.0\na 1.2345678912E10\nb{c=\"$1 2.0\"} 0.0\nd 2.5E-4\ne NaN\n"))
                .isEqualTo("# HELP a Since 1.0\na 12345678912\nb{c=\"$1 2.0\"} 0\nd 0.00025\ne NaN\n");
    }

    @Test
    void fsyncBucketsAreThoseOfEtcd() {
        StoreMetrics metrics = new StoreMetrics(registry, new MetricsText(registry::scrape));
        metrics.forceNanos().accept(3_000_000);

        assertThat(metrics.text().lines().filter(line -> line.startsWith("etcd_disk_wal_fsync_duration_seconds_bucket"))
                .map(line -> line.replaceAll(".*le=\"(.*)\"}", "$1"))).containsExactly("0.001 0", "0.002 0", "0.004 1",
                        "0.008 1", "0.016 1", "0.032 1", "0.064 1", "0.128 1", "0.256 1", "0.512 1", "1.024 1",
                        "2.048 1",
                        "4.096 1", "8.192 1", "+Inf 1");
    }
}
