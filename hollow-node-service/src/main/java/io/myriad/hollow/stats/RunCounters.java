package io.myriad.hollow.stats;

import java.time.Instant;

import tools.jackson.databind.JsonNode;

import io.myriad.model.simulation.SimulatedUsage;

/** The counters of one run of a container. The methods that advance them return the CPU seconds that they add. */
final class RunCounters {
    /** The usage, requests and limits of a container according to one version of its pod. */
    record Demand(SimulatedUsage.Share cpu, SimulatedUsage.Share memory, NodeStats.Resources resources) {}

    final Instant started;
    final int restarts;
    private final String name;
    private final String image;
    private final String id;
    private Demand demand;
    /** The time up to which usage is counted. */
    private Instant counted;
    private boolean running = true;
    private double cpuSeconds;
    private double limitedSeconds;
    private double throttledSeconds;
    private double deniedCpuSeconds;

    RunCounters(JsonNode status, Instant started, int restarts, Demand demand) {
        this.name = status.path("name").asString("");
        this.image = status.path("image").asString("");
        String url = status.path("containerID").asString("");
        this.id = url.isEmpty() ? name + "-" + restarts : url.substring(url.lastIndexOf('/') + 1);
        this.started = started;
        this.restarts = restarts;
        this.counted = started;
        this.demand = demand;
    }

    /** Whether a container's status describes this run. */
    boolean isRun(Instant start, int restartCount) {
        return started.equals(start) && restarts == restartCount;
    }

    boolean isRunning() { return running; }

    /** Counts the previous demand up to a time, and uses the new one from then on. */
    double change(Demand changed, Instant now) {
        double added = advance(now);
        demand = changed;
        running = true;
        return added;
    }

    double stop(Instant finished) {
        double added = advance(finished);
        running = false;
        return added;
    }

    double advance(Instant now) {
        if (!running || !now.isAfter(counted)) {
            return 0;
        }
        SimulatedUsage.Share cpu = demand.cpu;
        double added = Math.max(0, cpu.sum(counted, now));
        cpuSeconds += added;
        if (cpu.limit() != null) {
            limitedSeconds += NodeCounters.seconds(counted, now);
            throttledSeconds += Math.max(0, cpu.secondsThrottled(counted, now));
            deniedCpuSeconds += Math.max(0, cpu.denied(counted, now));
        }
        counted = now;
        return added;
    }

    NodeStats.Container stats(Instant now) {
        return new NodeStats.Container(name, image, id, started,
                new NodeStats.Usage(cpuSeconds, NodeStats.amount(demand.cpu.at(now)),
                        Math.ceil(NodeStats.amount(demand.memory.at(now)))),
                new NodeStats.Throttling(limitedSeconds, throttledSeconds, deniedCpuSeconds), demand.resources);
    }
}
