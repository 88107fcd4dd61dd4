package io.myriad.whatif.change;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.whatif.node.NodeEstimate;
import io.myriad.whatif.node.NodeModel;

/**
 * Finds additional nodes with which pending pods fit. Each round adds an estimate to the copy, lets the scheduler work,
 * and removes the nodes that it has not used. If the estimate does not help, one node of every shape is tried.
 */
public final class CapacitySearch {
    private static final int ROUNDS_MAX = 40;
    private static final int NODES_MAX = 10_000;

    /**
     * The additional nodes with which the scheduler placed pending pods.
     *
     * @param stillPending the pods that were pending even then
     * @param stillBlocked the pods that budgets kept on drained nodes even then
     * @param complete whether the search ended because further nodes do not help, rather than at its limit
     */
    public record Result(List<NewNodes> nodes, long stillPending, int stillBlocked, boolean complete) {}

    /** A number of nodes of one pool, in total and by zone. */
    public record NewNodes(String pool, int count, Map<String, Long> zones) {}

    private final Simulator copy;
    private final Machines machines;
    private final Drain drain;
    private final List<NodeEstimate.Shape> shapes;
    /** The models of the new nodes that have pods, by the nodes' names. */
    private final Map<String, NodeModel> added = new HashMap<>();
    /** The pools in which the last round has placed pods, by their owner. */
    private Map<Workload, Set<String>> placed = Map.of();

    CapacitySearch(Simulator copy, Machines machines, Drain drain, List<NodeEstimate.Shape> shapes) {
        this.copy = copy;
        this.machines = machines;
        this.drain = drain;
        this.shapes = shapes;
    }

    /**
     * Returns the candidates for further nodes: the added pools first, then those without GPUs. A pool that the change
     * takes away entirely comes last, and not at all if another pool takes its place.
     */
    static List<NodeEstimate.Shape> shapes(Plan plan, Map<String, NodeModel> added, ClusterSnapshot before,
            ClusterSnapshot after) {
        if (after.pods().stream().noneMatch(PodInfo::needsNode)) {
            return List.of();
        }
        Map<String, Amounts> daemons = new HashMap<>();
        List.of(after, before).forEach(
                cluster -> daemons.putAll(cluster.requestsByNode(pod -> pod.management() == PodInfo.Management.NODE)));
        Map<List<String>, NodeEstimate.Shape> shapes = new LinkedHashMap<>();
        BiConsumer<NodeModel, NodeInfo> add = (model, node) -> shapes.putIfAbsent(List.of(model.pool(), model.zone()),
                NodeEstimate.Shape.of(model,
                        node.allocatable().minus(daemons.getOrDefault(node.name(), Amounts.NONE))));
        added.forEach((name, model) -> Optional.ofNullable(after.nodes().get(name)).ifPresent(node -> {
            add.accept(model, node);
            if (plan.models().isDefined(model.pool())) {
                plan.models().of(model.pool()).forEach(otherZone -> add.accept(otherZone, node));
            }
        }));
        Set<String> leaving = new HashSet<>(plan.targets().leaving());
        if (!plan.scenario().upgrade().pool().isEmpty()) {
            leaving.addAll(plan.targets().upgraded());
        }
        Set<String> remaining = before.nodes().values().stream().filter(node -> !leaving.contains(node.name()))
                .map(NodeInfo::pool).collect(Collectors.toCollection(HashSet::new));
        added.values().forEach(model -> remaining.add(model.pool()));
        List<String> fitPools = plan.scenario().fitPools();
        plan.models().commonestNodes().stream()
                .filter(node -> added.isEmpty() || remaining.contains(node.pool()) || fitPools.contains(node.pool()))
                .sorted(Comparator.comparing((NodeInfo node) -> node.allocatable().gpus() > 0)
                        .thenComparing(node -> !remaining.contains(node.pool())))
                .forEachOrdered(node -> add.accept(plan.models().like(node), node));
        return shapes.values().stream().filter(shape -> !plan.targets().closedZones().contains(shape.model().zone())
                && (fitPools.isEmpty() || fitPools.contains(shape.model().pool()))).toList();
    }

    Result run(ClusterSnapshot start, Consumer<String> progress) throws InterruptedException {
        try {
            return search(start, progress);
        } catch (Settling.TimeoutException e) {
            return result(copy.snapshot(), false);
        }
    }

    private Result search(ClusterSnapshot start, Consumer<String> progress) throws InterruptedException {
        ClusterSnapshot cluster = start;
        for (int round = 0; round < ROUNDS_MAX && added.size() < NODES_MAX; round++) {
            List<PodInfo> pending = cluster.pods().stream().filter(PodInfo::needsNode).toList();
            progress.accept("(trying " + added.size() + " more nodes, " + pending.size() + " pods left)");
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

    private ClusterSnapshot tryOut(List<NodeEstimate.Shape> plan) throws InterruptedException {
        Set<String> nodes = new HashSet<>(
                machines.add(plan.stream().limit(NODES_MAX - added.size()).map(NodeEstimate.Shape::model).toList()));
        drain.run();
        ClusterSnapshot cluster = copy.settle();
        placed = new HashMap<>();
        for (PodInfo pod : cluster.pods()) {
            NodeModel model = nodes.contains(pod.node()) ? machines.added().get(pod.node()) : null;
            if (model != null && pod.management() != PodInfo.Management.NODE) {
                placed.computeIfAbsent(pod.owner(), owner -> new HashSet<>()).add(model.pool());
                added.put(pod.node(), model);
            }
        }
        nodes.removeAll(added.keySet());
        machines.stop(Set.of(), nodes);
        return cluster;
    }

    private Result result(ClusterSnapshot cluster, boolean complete) {
        List<NewNodes> nodes = new ArrayList<>();
        added.values().stream().collect(Collectors.groupingBy(NodeModel::pool, TreeMap::new, Collectors.toList()))
                .forEach((pool, models) -> nodes.add(new NewNodes(pool, models.size(), models.stream()
                        .collect(Collectors.groupingBy(NodeModel::zone, TreeMap::new, Collectors.counting())))));
        return new Result(nodes, PendingGroup.total(PendingGroup.of(cluster)), drain.remainingPods().size(), complete);
    }
}
