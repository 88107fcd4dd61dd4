package io.myriad.dashboard.feed;

import java.util.Map;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.NodeInfo;
import io.myriad.dashboard.cluster.NodeState;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.Standing;
import io.myriad.dashboard.cluster.Usage;

/**
 * A node on the map, sent as an array. Resources are in percent of the allocatable amount, or -1 if there is none.
 *
 * @param unhealthy the numbers of its pods that are not ready
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"name", "group", "health", "cpu", "memory", "gpus", "pods", "podCount", "matched", "podCapacity",
        "unhealthy"})
record Cell(String name, String group, NodeState.Health health, int cpu, int memory, int gpus, int pods, long podCount,
        boolean matched, long podCapacity, Map<Standing, Long> unhealthy) {
    static Cell of(Overview.NodeUsage node, String groupBy, Search search) {
        NodeInfo info = node.state().info();
        String group = switch (groupBy) {
            case "zone" -> info.zone();
            case "pool" -> info.pool();
            default -> info.labels().getOrDefault(groupBy, "");
        };
        Usage used = node.requested();
        Usage all = node.allocatable();
        return new Cell(info.name(), group, node.state().health(), Amounts.percent(used.cpuMillis(), all.cpuMillis()),
                Amounts.percent(used.memoryBytes(), all.memoryBytes()), Amounts.percent(used.gpus(), all.gpus()),
                Amounts.percent(used.pods(), all.pods()), used.pods(), search.nodes().contains(info.name()),
                all.pods(), node.unhealthy());
    }
}
