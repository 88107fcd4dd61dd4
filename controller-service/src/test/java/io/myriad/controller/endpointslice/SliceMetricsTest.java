package io.myriad.controller.endpointslice;

import java.util.Map;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.control.informer.ObjectKey;

import static org.assertj.core.api.Assertions.assertThat;

final class SliceMetricsTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final SliceMetrics metrics = new SliceMetrics(registry);

    private void sync(String service, String distribution) {
        metrics.synced(new ObjectKey("a", service), new SliceMetrics.Counts(0, 1, 1, distribution));
    }

    private Map<String, Double> counts() {
        return registry.find("endpoint_slice_controller_services_count_by_traffic_distribution").gauges().stream()
                .collect(Collectors.toMap(gauge -> gauge.getId().getTag("traffic_distribution"), Gauge::value));
    }

    @Test
    void servicesAreCountedByTrafficDistribution() {
        sync("plain", "");
        sync("one", "PreferSameZone");
        sync("one", "PreferSameZone");
        sync("two", "PreferSameZone");
        assertThat(counts()).isEqualTo(Map.of("PreferSameZone", 2.0));
        sync("two", "PreferSameNode");
        metrics.forget(new ObjectKey("a", "one"));
        assertThat(counts()).isEqualTo(Map.of("PreferSameNode", 1.0));
    }
}
