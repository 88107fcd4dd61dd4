package io.myriad.dashboard.feed;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.myriad.analysis.NodeInfo;
import io.myriad.dashboard.cluster.Overview;

/**
 * The options of the page's menus.
 *
 * @param labels the keys of the nodes' labels
 * @param nodes the first simulated nodes
 * @param zones the zones of the simulated nodes
 * @param pools the numbers of simulated nodes by pool
 */
record Choices(List<String> labels, List<String> namespaces, List<String> nodes, List<String> zones,
        Map<String, Integer> pools) {
    private static final int OPTIONS_MAX = 2_000;
    private static final int NODES_MAX = 10;

    static Choices of(Overview overview) {
        Set<String> labels = new HashSet<>();
        Set<String> zones = new HashSet<>();
        TreeSet<NodeInfo> first = new TreeSet<>(NodeInfo.byName());
        Map<String, Integer> pools = new TreeMap<>();
        for (Overview.NodeUsage node : overview.nodes().values()) {
            NodeInfo info = node.state().info();
            labels.addAll(info.labels().keySet());
            if (node.state().simulated()) {
                zones.add(info.zone());
                pools.merge(node.state().simulatedPool(), 1, Integer::sum);
                first.add(info);
                if (first.size() > NODES_MAX) {
                    first.removeLast();
                }
            }
        }
        zones.remove("");
        return new Choices(sorted(labels), sorted(overview.namespaces()), first.stream().map(NodeInfo::name).toList(),
                sorted(zones), pools);
    }

    private static List<String> sorted(Set<String> options) {
        return options.stream().sorted().limit(OPTIONS_MAX).toList();
    }
}
