package io.myriad.cli.whatif;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.myriad.analysis.NodeInfo;

/** Chooses the nodes that new nodes are copies of. */
final class NodeModels {
    private NodeModels() {}

    /** Returns, for each pool and zone, a node with its commonest resources and taints. Larger pools come first. */
    static List<NodeInfo> of(Collection<NodeInfo> nodes) {
        Map<String, Long> sizes = nodes.stream().collect(Collectors.groupingBy(NodeInfo::pool, Collectors.counting()));
        return nodes.stream().map(NodeModels::asNew)
                .collect(Collectors.groupingBy(node -> List.of(node.pool(), node.zone())))
                .values().stream().map(NodeModels::commonest)
                .sorted(Comparator.comparingLong((NodeInfo node) -> -sizes.getOrDefault(node.pool(), 0L))
                        .thenComparing(NodeInfo::pool).thenComparing(NodeInfo::zone))
                .toList();
    }

    private static NodeInfo commonest(List<NodeInfo> nodes) {
        return nodes.stream().collect(Collectors.groupingBy(node -> Map.entry(node.allocatable(), node.taints()),
                LinkedHashMap::new, Collectors.toList())).values().stream().max(Comparator.comparingInt(List::size))
                .orElseThrow().getFirst();
    }

    private static NodeInfo asNew(NodeInfo node) {
        Map<String, String> labels = new HashMap<>(node.labels());
        labels.remove("kubernetes.io/hostname");
        return new NodeInfo(node.name(), node.pool(), node.zone(), labels,
                node.taints().stream().filter(taint -> !NodeChanges.isConditionTaint(taint.key())).toList(),
                node.allocatable(), true, false);
    }
}
