package io.myriad.controller.endpointslice;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import io.myriad.control.informer.ObjectKey;
import io.myriad.metrics.GaugeFamily;

/** Metrics on the number and changes of endpoints and slices, with upstream's names and buckets. Thread-safe. */
final class SliceMetrics {
    private static final String PREFIX = "endpoint_slice_controller_";
    /** Exponential histogram buckets: 2, 4, 8, and so on. */
    private static final double[] BOUNDS = IntStream.rangeClosed(1, 15).mapToDouble(i -> 1 << i).toArray();

    /**
     * The endpoint and slice counts of one Service.
     *
     * @param slices the actual number of slices
     * @param needed the minimum number of slices for its endpoints
     * @param trafficDistribution its {@code spec.trafficDistribution}, or empty
     */
    record Counts(int endpoints, int slices, int needed, String trafficDistribution) {
        /** Adds the counts of another address family. */
        Counts plus(Map<Slice.Group, List<Endpoint>> desired, int otherSlices) {
            int all = desired.values().stream().mapToInt(List::size).sum();
            int some = desired.values().stream()
                    .mapToInt(group -> Math.ceilDiv(group.size(), SlicePlan.ENDPOINTS_PER_SLICE_MAX)).sum();
            return new Counts(endpoints + all, slices + otherSlices, needed + Math.max(1, some), trafficDistribution);
        }
    }

    private final Map<ObjectKey, Counts> services = new ConcurrentHashMap<>();
    private final Map<Tags, Integer> servicesByDistribution = new HashMap<>();
    private final DistributionSummary added;
    private final DistributionSummary removed;
    private final GaugeFamily distributions;

    SliceMetrics(MeterRegistry registry) {
        this.added = DistributionSummary.builder(PREFIX + "endpoints_added_per_sync").serviceLevelObjectives(BOUNDS)
                .register(registry);
        this.removed = DistributionSummary.builder(PREFIX + "endpoints_removed_per_sync")
                .serviceLevelObjectives(BOUNDS).register(registry);
        this.distributions = new GaugeFamily(registry, PREFIX + "services_count_by_traffic_distribution");
        gauge(registry, "endpoints_desired", Counts::endpoints);
        gauge(registry, "num_endpoint_slices", Counts::slices);
        gauge(registry, "desired_endpoint_slices", Counts::needed);
    }

    private void gauge(MeterRegistry registry, String name, ToIntFunction<Counts> part) {
        registry.gauge(PREFIX + name, services, all -> all.values().stream().mapToInt(part).sum());
    }

    /** Records a Service's counts after a successful sync. */
    void synced(ObjectKey service, Counts now) {
        Counts before = services.put(service, now);
        changeDistribution(before == null ? "" : before.trafficDistribution, now.trafficDistribution);
    }

    void forget(ObjectKey service) {
        Counts last = services.remove(service);
        if (last != null) {
            changeDistribution(last.trafficDistribution, "");
        }
    }

    private void changeDistribution(String from, String to) {
        if (from.equals(to)) {
            return;
        }
        synchronized (servicesByDistribution) {
            count(from, -1);
            count(to, 1);
            distributions.set(Map.copyOf(servicesByDistribution));
        }
    }

    private void count(String distribution, int change) {
        if (!distribution.isEmpty()) {
            servicesByDistribution.merge(Tags.of("traffic_distribution", distribution), change,
                    (before, added) -> before + added == 0 ? null : before + added);
        }
    }

    /** Records the number of endpoints that a plan adds and removes. */
    void planned(Collection<Slice> existing, SlicePlan plan) {
        Set<Endpoint.Identity> written = new HashSet<>();
        Set<String> touched = new HashSet<>(plan.delete());
        plan.create().forEach(slice -> addIdentities(slice, written));
        plan.update().forEach(slice -> {
            touched.add(slice.name());
            addIdentities(slice, written);
        });
        Set<Endpoint.Identity> before = new HashSet<>();
        existing.stream().filter(slice -> touched.contains(slice.name()))
                .forEach(slice -> addIdentities(slice, before));
        added.record(written.stream().filter(endpoint -> !before.contains(endpoint)).count());
        removed.record(before.stream().filter(endpoint -> !written.contains(endpoint)).count());
    }

    private static void addIdentities(Slice slice, Set<Endpoint.Identity> to) {
        slice.endpoints().forEach(endpoint -> to.add(endpoint.identity()));
    }
}
