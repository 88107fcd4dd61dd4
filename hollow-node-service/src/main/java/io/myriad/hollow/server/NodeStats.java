package io.myriad.hollow.server;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;
import io.myriad.model.simulation.SimulatedUsage;

/**
 * The resource usage of a node and its pods, for {@code /stats/summary} and {@code /metrics/resource}. A container's
 * cumulative usage is computed from its start time.
 */
record NodeStats(String node, List<ObjectNode> pods, Instant now) {
    private static final long NANOS_PER_MILLI_CORE = 1_000_000;
    private static final List<List<String>> METRICS = List.of(
            List.of("cpu_usage_seconds_total", "counter", "Cumulative cpu time consumed by the %s in core-seconds"),
            List.of("memory_working_set_bytes", "gauge", "Current working set of the %s in bytes"));

    /** Returns the summary in the kubelet's format. */
    ObjectNode summary() {
        ObjectNode summary = JsonNodeFactory.instance.objectNode();
        Instant started = pods.stream().map(pod -> time(pod.path("status").path("startTime"))).min(Instant::compareTo)
                .orElse(now);
        ObjectNode whole = summary.putObject("node").put("nodeName", node).put("startTime", Timestamps.format(started));
        ArrayNode all = summary.putArray("pods");
        long nanos = SimulatedUsage.CPU.ofNode(List.of(), now).milliValue()
                * Duration.between(started, now).toMillis() * 1_000;
        for (ObjectNode pod : pods) {
            if (SimulatedUsage.isRunning(pod)) {
                ObjectNode one = pod(pod);
                nanos += one.path("cpu").path("usageCoreNanoSeconds").longValue(0);
                all.add(one);
            }
        }
        usage(whole, SimulatedUsage.CPU.ofNode(pods, now), nanos, SimulatedUsage.MEMORY.ofNode(pods, now));
        return summary;
    }

    private ObjectNode pod(ObjectNode pod) {
        JsonNode metadata = pod.path("metadata");
        ObjectNode stats = JsonNodeFactory.instance.objectNode();
        stats.putObject("podRef").put("name", metadata.path("name").asString(""))
                .put("namespace", metadata.path("namespace").asString(""))
                .put("uid", metadata.path("uid").asString(""));
        stats.put("startTime", Timestamps.format(time(pod.path("status").path("startTime"))));
        ArrayNode containers = stats.putArray("containers");
        List<SimulatedUsage.Share> cpu = SimulatedUsage.CPU.ofContainers(pod);
        List<SimulatedUsage.Share> memory = SimulatedUsage.MEMORY.ofContainers(pod);
        Quantity allCpu = Quantity.parse("0");
        Quantity allMemory = Quantity.parse("0");
        long allNanos = 0;
        for (int i = 0; i < cpu.size(); i++) {
            String name = pod.path("spec").path("containers").path(i).path("name").asString("");
            if (!ContainerRun.isRunning(pod, name)) {
                continue;
            }
            Instant started = ContainerRun.find(pod, name, false).started();
            long nanos = Math.max(0, (long) (cpu.get(i).sum(started, now) * 1e9));
            Quantity cpuNow = cpu.get(i).at(now);
            Quantity memoryNow = memory.get(i).at(now);
            usage(containers.addObject().put("name", name).put("startTime", Timestamps.format(started)), cpuNow, nanos,
                    memoryNow);
            allCpu = allCpu.plus(cpuNow);
            allMemory = allMemory.plus(memoryNow);
            allNanos += nanos;
        }
        usage(stats, allCpu, allNanos, allMemory);
        return stats;
    }

    private void usage(ObjectNode stats, Quantity cpu, long nanos, Quantity memory) {
        stats.putObject("cpu").put("time", Timestamps.format(now))
                .put("usageNanoCores", cpu.milliValue() * NANOS_PER_MILLI_CORE).put("usageCoreNanoSeconds", nanos);
        stats.putObject("memory").put("time", Timestamps.format(now)).put("usageBytes", memory.value())
                .put("workingSetBytes", memory.value()).put("rssBytes", memory.value());
    }

    private static Instant time(JsonNode text) {
        return text.isString() ? Timestamps.parse(text.asString()) : Instant.EPOCH;
    }

    /** Returns the usage in Prometheus text format, for Prometheus and metrics-server. */
    String metrics() {
        JsonNode summary = summary();
        StringBuilder text = new StringBuilder();
        for (String kind : List.of("container", "node", "pod")) {
            for (List<String> metric : METRICS) {
                String name = kind + "_" + metric.get(0);
                describe(text, name, metric.get(1), metric.get(2).formatted(kind));
                boolean cpu = metric.get(1).equals("counter");
                if (kind.equals("node")) {
                    sample(text, name, "", summary.path("node"), cpu);
                }
                for (JsonNode pod : kind.equals("node") ? List.<JsonNode>of() : summary.path("pods")) {
                    String labels = labels(pod);
                    if (kind.equals("pod")) {
                        sample(text, name, "{" + labels, pod, cpu);
                        continue;
                    }
                    for (JsonNode container : pod.path("containers")) {
                        sample(text, name, "{container=\"" + container.path("name").asString("") + "\"," + labels,
                                container, cpu);
                    }
                }
            }
        }
        starts(text, summary.path("pods"));
        describe(text, "resource_scrape_error", "gauge",
                "1 if there was an error while getting container metrics, 0 otherwise");
        return text.append("resource_scrape_error 0\n").toString();
    }

    private static String labels(JsonNode pod) {
        return "namespace=\"" + pod.path("podRef").path("namespace").asString("") + "\",pod=\""
                + pod.path("podRef").path("name").asString("") + "\"}";
    }

    private static void starts(StringBuilder text, JsonNode pods) {
        String name = "container_start_time_seconds";
        describe(text, name, "gauge", "Start time of the container since unix epoch in seconds");
        for (JsonNode pod : pods) {
            for (JsonNode container : pod.path("containers")) {
                text.append(name).append("{container=\"").append(container.path("name").asString("")).append("\",")
                        .append(labels(pod)).append(' ').append(time(container.path("startTime")).getEpochSecond())
                        .append('\n');
            }
        }
    }

    private static void describe(StringBuilder text, String name, String type, String help) {
        text.append("# HELP ").append(name).append(" [STABLE] ").append(help).append("\n# TYPE ").append(name)
                .append(' ')
                .append(type).append('\n');
    }

    private void sample(StringBuilder text, String name, String labels, JsonNode stats, boolean cpu) {
        text.append(name).append(labels).append(' ')
                .append(cpu
                        ? BigDecimal.valueOf(stats.path("cpu").path("usageCoreNanoSeconds").longValue(0), 9)
                                .stripTrailingZeros().toPlainString()
                        : stats.path("memory").path("workingSetBytes").asString(""))
                .append(' ').append(now.toEpochMilli()).append('\n');
    }
}
