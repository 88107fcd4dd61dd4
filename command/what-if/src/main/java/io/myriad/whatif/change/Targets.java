package io.myriad.whatif.change;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.local.client.NodeSelectors;
import io.myriad.terminal.UserError;
import io.myriad.whatif.node.NodeModels;

/**
 * The nodes that a scenario takes away.
 *
 * @param closedZones the zones that it takes away as a whole and by name, so that no node can be added there
 */
public record Targets(Set<String> lost, Set<String> removed, Set<String> drained, Set<String> upgraded,
        Set<String> closedZones) {
    private static final int NAMES_IN_MESSAGE_MAX = 10;

    /** Resolves the selectors, and checks the names of pools. */
    static Targets of(Scenario scenario, ClusterSnapshot cluster, NodeModels models) {
        String hint = "pools: " + names(cluster, NodeInfo::pool) + "; zones: " + names(cluster, NodeInfo::zone);
        Set<String> added = new HashSet<>(scenario.addNodes().keySet());
        Stream.of(scenario.upgrade().pool()).filter(pool -> !pool.isEmpty()).forEach(added::add);
        for (String pool : Stream.concat(added.stream(), scenario.fitPools().stream()).toList()) {
            if (cluster.nodes().values().stream().noneMatch(node -> node.pool().equals(pool))
                    && !(models.isDefined(pool) && added.contains(pool))) {
                throw new UserError("no node is in the pool '" + pool + "' (" + hint
                        + "); name the pools' label with --pool-label, or add a new pool with --pools FILE and --add-nodes");
            }
        }
        Function<List<String>, Set<String>> select = selectors -> NodeSelectors
                .select(selectors, cluster.nodes(), NodeInfo::selectableLabels, hint).stream().map(NodeInfo::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> byZone = select.apply(Stream.of(scenario.lose(), scenario.remove(), scenario.drain())
                .flatMap(List::stream).filter(text -> !cluster.nodes().containsKey(text) && text.contains("zone"))
                .toList());
        Set<String> closedZones = new HashSet<>();
        cluster.nodes().values().forEach(node -> closedZones.add(node.zone()));
        cluster.nodes().values().stream().filter(node -> !byZone.contains(node.name())).map(NodeInfo::zone)
                .forEach(closedZones::remove);
        Set<String> removed = select.apply(scenario.remove());
        Function<List<String>, Set<String>> existing = select.andThen(nodes -> {
            nodes.removeAll(removed);
            return nodes;
        });
        return new Targets(existing.apply(scenario.lose()), removed, existing.apply(scenario.drain()),
                existing.apply(scenario.upgrade().nodes()), closedZones);
    }

    private static String names(ClusterSnapshot cluster, Function<NodeInfo, String> name) {
        List<String> names = cluster.nodes().values().stream().map(name).filter(one -> !one.isEmpty()).distinct()
                .sorted().limit(NAMES_IN_MESSAGE_MAX).toList();
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    /** Returns the nodes that go without a replacement of their own. */
    public Set<String> leaving() {
        return Stream.of(lost, removed, drained).flatMap(Set::stream).collect(Collectors.toSet());
    }
}
