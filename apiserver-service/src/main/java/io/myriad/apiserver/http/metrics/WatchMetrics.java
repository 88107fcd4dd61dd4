package io.myriad.apiserver.http.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.registry.ResourceCatalog;

/** Metrics of watches and their events, with the names, labels and buckets of kube-apiserver. Thread-safe. */
public final class WatchMetrics {
    /** Exponential buckets, doubling from 1 KiB. */
    private static final double[] SIZES = IntStream.range(0, 8).mapToDouble(i -> 1024 << i).toArray();
    private static final Duration[] INITIAL = DoubleStream.of(0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5,
            6, 8, 10, 15, 20, 30, 45, 60, 90, 120, 180, 300)
            .mapToObj(seconds -> Duration.ofMillis((long) (seconds * 1000))).toArray(Duration[]::new);

    private record Key(GroupVersionResource resource, String scope) {}

    /**
     * The meters for watches of one resource and scope. A watch looks them up once, not per event.
     *
     * @param running the number of active watches
     * @param eventBytes the event sizes
     * @param initial the time to send the initial events of a watch list
     */
    public record Meters(AtomicInteger running, DistributionSummary eventBytes, Timer initial) {}

    private final MeterRegistry registry;
    private final Map<Key, Meters> counted = new ConcurrentHashMap<>();
    private final Map<GroupVersionResource, DistributionSummary> eventBytes = new ConcurrentHashMap<>();

    public WatchMetrics(MeterRegistry registry, ResourceCatalog catalog) {
        this.registry = registry;
        catalog.onDeletion(this::forget);
    }

    /** Forgets a deleted custom resource, so that its meters are registered anew if it is defined again. */
    private void forget(String groupResource) {
        counted.keySet().removeIf(key -> key.resource.groupResource().equals(groupResource));
        eventBytes.keySet().removeIf(resource -> resource.groupResource().equals(groupResource));
    }

    public Meters of(GroupVersionResource resource, String scope) {
        return counted.computeIfAbsent(new Key(resource, scope), this::register);
    }

    private Meters register(Key key) {
        Tags resource = Tags.of("group", key.resource.group(), "version", key.resource.version(), "resource",
                key.resource.resource());
        return new Meters(
                MeterRequestMetrics.running(registry, "WATCH", key.resource, "", key.scope),
                eventBytes.computeIfAbsent(key.resource, first -> events(resource)),
                Timer.builder("apiserver_watch_list_duration_seconds").tags(resource).tag("scope", key.scope)
                        .serviceLevelObjectives(INITIAL).register(registry));
    }

    /** Events are counted by resource, whatever the scope of their watches. */
    private DistributionSummary events(Tags resource) {
        DistributionSummary bytes = DistributionSummary.builder("apiserver_watch_events_sizes").tags(resource)
                .serviceLevelObjectives(SIZES).register(registry);
        FunctionCounter.builder("apiserver_watch_events_total", bytes, DistributionSummary::count).tags(resource)
                .register(registry);
        return bytes;
    }
}
