package io.myriad.starter;

import java.util.function.Predicate;
import java.util.stream.Stream;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/**
 * The metrics of a JVM that runs several services. They are collected once and appear on the page of each service.
 *
 * @param registry the registry of the process
 */
public record SharedMetrics(PrometheusRegistry registry) {
    /** Returns a registry for one service whose scrapes include the shared metrics. */
    PrometheusRegistry newServiceRegistry() {
        return new PrometheusRegistry() {
            @Override
            public MetricSnapshots scrape() {
                return merge(super.scrape(), registry.scrape());
            }

            @Override
            public MetricSnapshots scrape(Predicate<String> names) {
                return merge(super.scrape(names), registry.scrape(names));
            }
        };
    }

    private static MetricSnapshots merge(MetricSnapshots own, MetricSnapshots shared) {
        return new MetricSnapshots(Stream.concat(own.stream(), shared.stream()).toList());
    }
}
