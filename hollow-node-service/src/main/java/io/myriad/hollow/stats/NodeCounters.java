package io.myriad.hollow.stats;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;
import io.myriad.model.simulation.SimulatedUsage;

/**
 * The counters of one node. They only grow: each observation of a pod adds what it has used since the previous one.
 * Observations come from scrapes and from the pod watch, in any order. Thread-safe.
 */
final class NodeCounters implements PodCounters.Totals {
    /** How long a deleted pod is remembered, so that a stale observation does not count it again. */
    private static final Duration DELETED_RETENTION = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Map<String, PodCounters> pods = new LinkedHashMap<>();
    private final Map<String, Instant> deleted = new HashMap<>();
    private final Map<String, Long> startedContainers = new TreeMap<>();
    private long startedPods;
    private Histogram fromAdmission = Histogram.EMPTY;
    private Histogram fromCreation = Histogram.EMPTY;
    private double cpuSeconds;
    /** The CPU time of pods since the last scrape, which is not yet part of {@link #cpuSeconds}. */
    private double podCpuSeconds;
    private @Nullable Instant started;
    private @Nullable Instant scraped;

    NodeCounters(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void podChanged(JsonNode pod) {
        observe(pod, clock.instant());
    }

    private void observe(JsonNode pod, Instant now) {
        String uid = pod.path("metadata").path("uid").asString("");
        if (!deleted.containsKey(uid)) {
            pods.computeIfAbsent(uid, added -> new PodCounters(pod, now, this)).observe(pod, now);
        }
    }

    synchronized void podDeleted(String uid) {
        Instant now = clock.instant();
        deleted.values().removeIf(time -> time.plus(DELETED_RETENTION).isBefore(now));
        deleted.put(uid, now);
        PodCounters pod = pods.remove(uid);
        if (pod != null) {
            pod.advance(now);
        }
    }

    /**
     * Brings the counters up to date and returns them.
     *
     * @param listed the node's pods
     * @param requested a time before they were listed
     */
    synchronized NodeStats scrape(JsonNode node, List<? extends JsonNode> listed, Instant requested) {
        Instant now = clock.instant();
        Set<String> unlisted = new HashSet<>(pods.keySet());
        for (JsonNode pod : listed) {
            unlisted.remove(pod.path("metadata").path("uid").asString(""));
            observe(pod, now);
        }
        for (String uid : unlisted) {
            PodCounters pod = pods.get(uid);
            if (pod != null && pod.firstSeen.isBefore(requested)) {
                podDeleted(uid);
            }
        }
        List<NodeStats.Pod> stats = new ArrayList<>();
        double baseCores = NodeStats.amount(SimulatedUsage.CPU.ofIdleNode());
        double cores = baseCores;
        double memory = NodeStats.amount(SimulatedUsage.MEMORY.ofIdleNode());
        for (PodCounters pod : pods.values()) {
            pod.advance(now);
            NodeStats.Pod one = pod.stats(now);
            cores += one.usage().cores();
            memory += one.usage().memoryBytes();
            stats.add(one);
        }
        if (started == null) {
            List<Instant> times = new ArrayList<>(stats.stream().map(NodeStats.Pod::started).toList());
            times.add(time(node.path("metadata").path("creationTimestamp"), now));
            started = Collections.min(times);
        }
        double seconds = seconds(scraped == null ? started : scraped, now);
        double capacity = capacity(node, "cpu");
        if (seconds > 0) {
            cpuSeconds += Math.min(podCpuSeconds + baseCores * seconds, capacity * seconds);
            podCpuSeconds = 0;
            scraped = now;
        }
        return new NodeStats(node, now, started,
                new NodeStats.Usage(cpuSeconds, Math.min(cores, capacity), Math.min(memory, capacity(node, "memory"))),
                stats,
                new NodeStats.Starts(startedPods, new TreeMap<>(startedContainers), fromAdmission, fromCreation));
    }

    private static double capacity(JsonNode node, String resource) {
        double capacity = NodeStats.capacity(node, resource);
        return capacity > 0 ? capacity : Double.POSITIVE_INFINITY;
    }

    @Override
    public synchronized void cpuUsed(double seconds) {
        podCpuSeconds += seconds;
    }

    @Override
    public synchronized void sandboxStarted() {
        startedPods++;
    }

    @Override
    public synchronized void containersStarted(String type, int count) {
        startedContainers.merge(type, (long) count, Long::sum);
    }

    @Override
    public synchronized void podStarted(double secondsFromAdmission, double secondsFromCreation) {
        fromAdmission = fromAdmission.with(secondsFromAdmission);
        fromCreation = fromCreation.with(secondsFromCreation);
    }

    /** Parses a timestamp of an object, or returns the fallback if the field is absent. */
    static Instant time(JsonNode timestamp, Instant fallback) {
        return timestamp.isString() ? Timestamps.parse(timestamp.asString()) : fallback;
    }

    /** Returns the seconds between two times, or 0 if they are in reverse order. */
    static double seconds(Instant from, Instant to) {
        return Math.max(0, to.toEpochMilli() - from.toEpochMilli()) / 1e3;
    }
}
