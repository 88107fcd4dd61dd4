package io.myriad.hollow.stats;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.ResourceVersions;
import io.myriad.model.simulation.SimulatedUsage;

import static io.myriad.hollow.stats.NodeCounters.seconds;
import static io.myriad.hollow.stats.NodeCounters.time;

/** The counters of one pod, derived from the versions of its object. */
final class PodCounters {
    /** Receives what the pod adds to the counters of its node. */
    interface Totals {
        void cpuUsed(double seconds);

        void sandboxStarted();

        void containersStarted(String type, int count);

        /** Called once, when all regular containers have started. */
        void podStarted(double secondsFromAdmission, double secondsFromCreation);
    }

    /** The values of the label {@code container_type}, with the fields that hold such containers' statuses. */
    private static final List<Map.Entry<String, String>> TYPES = List.of(
            Map.entry("init_container", "initContainerStatuses"), Map.entry("container", "containerStatuses"),
            Map.entry("ephemeral_container", "ephemeralContainerStatuses"));

    final Instant firstSeen;
    private final Totals totals;
    private final NodeStats.PodName name;
    /** Whether the pod was first seen before its admission, which makes its start duration exact. */
    private final boolean seenFromAdmission;
    /** The latest run of each container that has started. */
    private final Map<String, RunCounters> runs = new LinkedHashMap<>();
    private String version = "";
    private Instant started;
    private boolean active;
    private boolean allStarted;
    private double cpuSeconds;

    PodCounters(JsonNode pod, Instant now, Totals totals) {
        JsonNode metadata = pod.path("metadata");
        this.name = new NodeStats.PodName(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("uid").asString(""), pod.path("status").path("qosClass").asString(""));
        this.firstSeen = now;
        this.started = now;
        this.seenFromAdmission = !pod.path("status").has("startTime");
        this.totals = totals;
    }

    /** Accounts for a version of the pod, unless a later one was seen. */
    void observe(JsonNode pod, Instant now) {
        String seen = pod.path("metadata").path("resourceVersion").asString("");
        if (!version.isEmpty() && (seen.equals(version) || ResourceVersions.isOlder(seen, version))) {
            return;
        }
        version = seen;
        JsonNode status = pod.path("status");
        started = time(status.path("startTime"), firstSeen);
        active = !List.of("Succeeded", "Failed").contains(status.path("phase").asString(""));
        boolean hadSandbox = !runs.isEmpty();
        List<SimulatedUsage.Share> cpu = SimulatedUsage.CPU.ofContainers(pod);
        List<SimulatedUsage.Share> memory = SimulatedUsage.MEMORY.ofContainers(pod);
        for (Map.Entry<String, String> type : TYPES) {
            for (JsonNode container : status.path(type.getValue())) {
                String which = container.path("name").asString("");
                observe(type.getKey(), container, new RunCounters.Demand(SimulatedUsage.CPU.of(cpu, which),
                        SimulatedUsage.MEMORY.of(memory, which), resources(pod, which)), now);
            }
        }
        if (!active) {
            runs.values().forEach(run -> count(run.stop(now)));
        }
        if (!hadSandbox && !runs.isEmpty()) {
            totals.sandboxStarted();
        }
        if (!allStarted) {
            observeStart(pod, now);
        }
    }

    private static NodeStats.Resources resources(JsonNode pod, String container) {
        JsonNode resources = SimulatedUsage.resources(pod, container);
        return new NodeStats.Resources(NodeStats.amount(resources.path("requests").path("cpu")),
                NodeStats.amount(resources.path("limits").path("cpu")),
                NodeStats.amount(resources.path("limits").path("memory")));
    }

    private void observe(String type, JsonNode status, RunCounters.Demand demand, Instant now) {
        String container = status.path("name").asString("");
        JsonNode running = status.path("state").path("running");
        JsonNode terminated = (status.path("state").has("terminated") ? status.path("state") : status.path("lastState"))
                .path("terminated");
        JsonNode latest = running.isObject() ? running : terminated;
        int restarts = status.path("restartCount").asInt(0);
        RunCounters run = runs.get(container);
        if (latest.path("startedAt").isString()) {
            Instant start = time(latest.path("startedAt"), now);
            if (run == null || !run.isRun(start, restarts)) {
                count(run == null ? 0 : run.stop(start));
                totals.containersStarted(type, Math.max(1, restarts - (run == null ? -1 : run.restarts)));
                run = new RunCounters(status, start, restarts, demand);
                runs.put(container, run);
            }
        }
        if (run != null) {
            count(running.isObject() ? run.change(demand, now) : run.stop(time(terminated.path("finishedAt"), now)));
        }
    }

    private void observeStart(JsonNode pod, Instant now) {
        Instant last = started;
        boolean restarted = false;
        for (JsonNode container : pod.path("spec").path("containers")) {
            RunCounters run = runs.get(container.path("name").asString(""));
            if (run == null) {
                return;
            }
            restarted |= run.restarts > 0;
            last = run.started.isAfter(last) ? run.started : last;
        }
        allStarted = true;
        if (!restarted) { // otherwise the status no longer has the time of the first start
            totals.podStarted(seenFromAdmission ? seconds(firstSeen, now) : seconds(started, last),
                    seconds(time(pod.path("metadata").path("creationTimestamp"), started), last));
        }
    }

    /** Adds the usage of the running containers up to a time. */
    void advance(Instant now) {
        runs.values().forEach(run -> count(run.advance(now)));
    }

    private void count(double seconds) {
        cpuSeconds += seconds;
        totals.cpuUsed(seconds);
    }

    NodeStats.Pod stats(Instant now) {
        List<NodeStats.Container> containers = new ArrayList<>();
        double cores = 0;
        double memory = 0;
        for (RunCounters run : runs.values()) {
            if (run.isRunning()) {
                NodeStats.Container container = run.stats(now);
                cores += container.usage().cores();
                memory += container.usage().memoryBytes();
                containers.add(container);
            }
        }
        return new NodeStats.Pod(name, started, active, new NodeStats.Usage(cpuSeconds, cores, memory), containers,
                runs.size() - containers.size());
    }
}
