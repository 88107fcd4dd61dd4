package io.myriad.hollow.stats;

import java.time.Instant;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;

/** {@code /stats/summary}: the kubelet's Summary API. */
final class SummaryPage {
    private static final double NANOS = 1e9;

    private SummaryPage() {}

    static ObjectNode of(NodeStats stats) {
        ObjectNode summary = JsonNodes.FACTORY.objectNode();
        usage(summary.putObject("node").put("nodeName", stats.name()), stats.started(), stats.usage(),
                NodeStats.capacity(stats.node(), "memory"), stats.now());
        ArrayNode pods = summary.putArray("pods");
        for (NodeStats.Pod pod : stats.runningPods()) {
            ObjectNode one = pods.addObject();
            one.putObject("podRef").put("name", pod.name().name()).put("namespace", pod.name().namespace()).put("uid",
                    pod.name().uid());
            ArrayNode containers = one.putArray("containers");
            for (NodeStats.Container container : pod.containers()) {
                usage(containers.addObject().put("name", container.name()), container.started(), container.usage(),
                        container.resources().limitBytes(), stats.now());
            }
            usage(one, pod.started(), pod.usage(), 0, stats.now());
        }
        return summary;
    }

    /** @param limitBytes the memory limit, or 0 for none */
    private static void usage(ObjectNode into, Instant started, NodeStats.Usage usage, double limitBytes, Instant now) {
        into.put("startTime", Timestamps.format(started));
        into.putObject("cpu").put("time", Timestamps.format(now))
                .put("usageNanoCores", Math.round(usage.cores() * NANOS))
                .put("usageCoreNanoSeconds", Math.round(usage.cpuSeconds() * NANOS));
        long bytes = Math.round(usage.memoryBytes());
        ObjectNode memory = into.putObject("memory").put("time", Timestamps.format(now)).put("usageBytes", bytes)
                .put("workingSetBytes", bytes).put("rssBytes", bytes);
        if (limitBytes > 0) {
            memory.put("availableBytes", Math.max(0, Math.round(limitBytes) - bytes));
        }
    }
}
