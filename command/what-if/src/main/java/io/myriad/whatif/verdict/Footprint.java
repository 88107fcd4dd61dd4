package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.change.Availability;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.change.Targets;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.Source;

/**
 * What a change touches, which decides whether an unknown bears on it.
 *
 * @param outages the sets of nodes that are down at the same time
 * @param displaced the pods of the source that have to leave their nodes
 * @param evictedIn the namespaces in which pods are evicted
 * @param newPods a pod of each workload that creates some
 * @param claims the PersistentVolumeClaims of new pods
 * @param interrupted the workloads that have no ready pod at some time
 */
public record Footprint(List<Set<String>> outages, boolean addsNodes, List<PodInfo> displaced, Set<String> evictedIn,
        Map<Workload, JsonNode> newPods, Set<ObjectKey> claims, List<Simulator.Applied> applied,
        Set<Workload> interrupted) {
    public static Footprint of(Outcome outcome) {
        Plan plan = outcome.plan();
        Targets targets = plan.targets();
        Set<String> leaving = targets.leaving();
        List<Set<String>> outages = new ArrayList<>(leaving.isEmpty() ? List.of() : List.of(leaving));
        // A node with a surge node beside it hands over before it goes.
        plan.waves().forEach(wave -> outages.add(Stream
                .concat(leaving.stream(), wave.nodes().stream().skip(wave.before().size()).map(NodeInfo::name))
                .collect(Collectors.toSet())));
        Set<String> preempted = outcome.activity().preempted().stream().map(PodInfo::uid).collect(Collectors.toSet());
        List<PodInfo> displaced = movable(outcome.before()).filter(pod -> leaving.contains(pod.node())
                || targets.upgraded().contains(pod.node()) || preempted.contains(pod.uid())).toList();
        return new Footprint(outages, !plan.newNodes().isEmpty() || !plan.waves().isEmpty(), displaced,
                displaced.stream().filter(pod -> isEvicted(pod, targets)).map(pod -> pod.key().namespace())
                        .collect(Collectors.toSet()),
                outcome.activity().newPods(), outcome.activity().claims(), outcome.applied(), outcome.lows().stream()
                        .filter(low -> low.lowest() == 0).map(Availability.Low::workload).collect(Collectors.toSet()));
    }

    /** Returns the footprint of losing each of these sets of nodes on its own. */
    public static Footprint ofEach(Source source, Collection<Set<String>> outages) {
        ClusterSnapshot cluster = source.snapshot();
        Map<String, Set<String>> outageOfNode = new HashMap<>();
        outages.forEach(nodes -> nodes.forEach(node -> outageOfNode.put(node, nodes)));
        List<PodInfo> displaced = movable(cluster).filter(pod -> outageOfNode.containsKey(pod.node())).toList();
        Map<Workload, JsonNode> newPods = new HashMap<>();
        source.largestPods(pod -> pod.management() != PodInfo.Management.NODE && !pod.node().isEmpty())
                .forEach((workload, pod) -> newPods.put(workload, source.tree(pod)));
        Set<Workload> interrupted = new HashSet<>();
        displaced.stream().filter(cluster::isServing)
                .collect(Collectors.groupingBy(cluster::workload,
                        Collectors.mapping(PodInfo::node, Collectors.toList())))
                .forEach((workload, nodes) -> {
                    if (outageOfNode.getOrDefault(nodes.getFirst(), Set.of()).containsAll(nodes)) {
                        interrupted.add(workload);
                    }
                });
        return new Footprint(List.copyOf(outages), false, displaced, Set.of(), newPods,
                displaced.stream().flatMap(pod -> PodSpecs.claims(source.view(pod)).stream())
                        .collect(Collectors.toSet()),
                List.of(), interrupted);
    }

    private static Stream<PodInfo> movable(ClusterSnapshot cluster) {
        return cluster.pods().stream().filter(pod -> pod.isActive() && pod.management() != PodInfo.Management.NODE);
    }

    static boolean isEvicted(PodInfo pod, Targets targets) {
        return targets.drained().contains(pod.node()) || targets.upgraded().contains(pod.node());
    }

    /** Whether the change moves or starts any pods, or would if there were some. */
    boolean needsRoom() {
        return !outages.isEmpty() || !newPods.isEmpty();
    }

    boolean changesAnything() {
        return needsRoom() || !applied.isEmpty();
    }

    /** Returns the applied workloads that create pods. */
    Set<Workload> rolledOut() {
        return applied.stream().map(Footprint::workload).filter(newPods::containsKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Workload workload(Simulator.Applied object) {
        return new Workload(object.key().shortKind(), object.key().namespace(), object.key().name());
    }
}
