package io.myriad.controller.nodelifecycle;

import java.util.HashMap;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import io.myriad.metrics.GaugeFamily;

/** Metrics on zone health and node evictions, with upstream's names. */
final class ZoneMetrics {
    private static final String PREFIX = "node_collector_";
    private static final double PERCENT = 100;

    private final MeterRegistry registry;
    private final GaugeFamily sizes;
    private final GaugeFamily lost;
    private final GaugeFamily health;

    ZoneMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.sizes = new GaugeFamily(registry, PREFIX + "zone_size");
        this.lost = new GaugeFamily(registry, PREFIX + "unhealthy_nodes_in_zone");
        this.health = new GaugeFamily(registry, PREFIX + "zone_health");
    }

    void surveyed(Zones zones) {
        Map<Tags, Number> sizeRows = new HashMap<>();
        Map<Tags, Number> lostRows = new HashMap<>();
        Map<Tags, Number> healthRows = new HashMap<>();
        zones.forEach((zone, ready, notReady) -> {
            Tags tags = tags(zone);
            sizeRows.put(tags, ready + notReady);
            lostRows.put(tags, notReady);
            registry.counter(PREFIX + "evictions_total", tags); // register the counter, so that rates start from 0
            healthRows.put(tags, PERCENT * ready / (ready + notReady));
        });
        sizes.set(sizeRows);
        lost.set(lostRows);
        health.set(healthRows);
    }

    /** Counts a node that got a NoExecute taint. */
    void evicted(String zone) {
        registry.counter(PREFIX + "evictions_total", tags(zone)).increment();
    }

    /** Upstream separates region and zone with a NUL character, which neither can contain. */
    private static Tags tags(String zone) {
        return Tags.of("zone", zone.replace(":", ":\0:"));
    }
}
