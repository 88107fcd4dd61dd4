package io.myriad.controller.nodelifecycle;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.core.instrument.Counter;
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
    private final Map<Tags, Counter> evictions = new ConcurrentHashMap<>();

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
            evictions(tags); // register the counter, so that rates start from 0
            healthRows.put(tags, PERCENT * ready / (ready + notReady));
        });
        sizes.set(sizeRows);
        lost.set(lostRows);
        health.set(healthRows);
        evictions.forEach((tags, counter) -> {
            if (!sizeRows.containsKey(tags)) {
                registry.remove(counter);
                evictions.remove(tags);
            }
        });
    }

    private Counter evictions(Tags zone) {
        return evictions.computeIfAbsent(zone, _ -> registry.counter(PREFIX + "evictions_total", zone));
    }

    /** Counts a node that got a NoExecute taint. */
    void evicted(String zone) {
        evictions(tags(zone)).increment();
    }

    /** Upstream separates region and zone with a NUL character, which neither can contain. */
    private static Tags tags(String zone) {
        return Tags.of("zone", zone.replace(":", ":\0:"));
    }
}
