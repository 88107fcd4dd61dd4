package io.myriad.cli.whatif;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeEstimate;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.cli.terminal.Progress;

/**
 * Finds additional nodes with which pending pods fit. Each round adds an estimate to the copy, lets the scheduler work,
 * and removes the nodes that it has not used. If the estimate does not help, one node of every shape is tried.
 */
final class CapacitySearch {
    private static final int ROUNDS_MAX = 40;
    private static final int NODES_MAX = 10_000;

    private final NodeFactory factory;
    private final NodeChanges changes;
    private final Settling settling;
    private final Drain drain;
    private final List<NodeEstimate.Shape> shapes;
    /** The models of the new nodes that have pods, by the nodes' names. */
    private final Map<String, NodeInfo> added = new HashMap<>();
    /** The pools in which the last round has placed pods, by their owner. */
    private Map<Workload, Set<String>> placed = Map.of();

    CapacitySearch(NodeFactory factory, NodeChanges changes, Settling settling, Drain drain,
            List<NodeEstimate.Shape> shapes) {
        this.factory = factory;
        this.changes = changes;
        this.settling = settling;
        this.drain = drain;
        this.shapes = shapes;
    }

    Findings.Capacity run(ClusterSnapshot start, Progress.Step step) throws IOException, InterruptedException {
        ClusterSnapshot cluster = start;
        for (int round = 0; round < ROUNDS_MAX && added.size() < NODES_MAX; round++) {
            List<PodInfo> pending = cluster.pods().stream().filter(PodInfo::needsNode).toList();
            step.detail("(" + added.size() + " nodes added, " + pending.size() + " pods left)");
            List<NodeEstimate.Shape> estimate = round > 0 && placed.isEmpty()
                    ? List.of()
                    : estimate(pending, round == 0);
            List<NodeEstimate.Shape> plan = estimate.isEmpty()
                    ? shapes.stream().filter(shape -> pending.stream().anyMatch(shape::admits)).toList()
                    : estimate;
            if (plan.isEmpty()) {
                return result(cluster, true);
            }
            cluster = tryOut(plan);
            if (estimate.isEmpty() && placed.isEmpty()) {
                return result(cluster, true);
            }
        }
        return result(cluster, cluster.pods().stream().noneMatch(PodInfo::needsNode));
    }

    /**
     * Constraints may keep pods from every new node, and the scheduler would spread other pods over the surplus nodes.
     * So of such pods one is tried first, and all once that has been placed.
     */
    private List<NodeEstimate.Shape> estimate(List<PodInfo> pending, boolean first) {
        Set<Workload> tried = new HashSet<>();
        List<PodInfo> promising = new ArrayList<>();
        for (PodInfo pod : pending) {
            if (!isConstrained(pod) || placed.containsKey(pod.owner()) || (first && tried.add(pod.owner()))) {
                promising.add(pod);
            }
        }
        return NodeEstimate.of(promising, pod -> {
            Set<String> pools = isConstrained(pod) ? placed.get(pod.owner()) : null;
            return pools == null
                    ? shapes
                    : shapes.stream().filter(shape -> pools.contains(shape.model().pool())).toList();
        });
    }

    private static boolean isConstrained(PodInfo pod) {
        return Objects.requireNonNull(pod.placement()).constrained();
    }

    private ClusterSnapshot tryOut(List<NodeEstimate.Shape> plan) throws IOException, InterruptedException {
        Map<String, NodeInfo> nodes = factory
                .copy(plan.stream().limit(NODES_MAX - added.size()).map(NodeEstimate.Shape::model).toList());
        settling.await();
        changes.cordon(nodes.keySet(), false);
        ClusterSnapshot cluster = drain.settle();
        placed = new HashMap<>();
        for (PodInfo pod : cluster.pods()) {
            NodeInfo model = nodes.get(pod.node());
            if (model != null && pod.management() != PodInfo.Management.NODE) {
                placed.computeIfAbsent(pod.owner(), owner -> new HashSet<>()).add(model.pool());
                added.put(pod.node(), model);
            }
        }
        nodes.keySet().removeAll(added.keySet());
        changes.remove(nodes.keySet(), cluster);
        return cluster;
    }

    private Findings.Capacity result(ClusterSnapshot cluster, boolean complete) {
        List<Findings.NewNodes> nodes = new ArrayList<>();
        added.values().stream().collect(Collectors.groupingBy(NodeInfo::pool, TreeMap::new, Collectors.toList()))
                .forEach((pool, models) -> nodes.add(new Findings.NewNodes(pool, models.size(),
                        models.stream()
                                .collect(Collectors.groupingBy(NodeInfo::zone, TreeMap::new, Collectors.counting())))));
        return new Findings.Capacity(nodes, PendingGroup.total(PendingGroup.of(cluster)), drain.blockedPods(),
                complete);
    }
}
