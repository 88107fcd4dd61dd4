package io.myriad.whatif.node;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.api.codec.ObjectView;
import io.myriad.model.taint.Taint;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.Source;

/**
 * Chooses the zones of added nodes: first those in which displaced pods that cannot leave their zone lack room, then
 * those that lose the most nodes, then the smallest.
 */
public final class ZoneChoice {
    private static final List<String> RESOURCES = List.of("cpu", "memory", "pods");

    /** The requests of the pods that must stay in each zone, less the room on the nodes that remain there. */
    private final Map<String, Amounts> shortage = new HashMap<>();
    private final Map<String, Amounts> nodeSize = new HashMap<>();
    private final Map<String, Integer> lostNodes = new HashMap<>();
    private final Map<String, Integer> remainingNodes = new HashMap<>();

    /** @param leaving the nodes that the change takes away */
    public ZoneChoice(Source source, Set<String> leaving) {
        ClusterSnapshot cluster = source.snapshot();
        Map<String, Amounts> tied = cluster.requestsByNode(pod -> leaving.contains(pod.node())
                && pod.management() != PodInfo.Management.NODE && isTied(source.view(pod)));
        Map<String, Amounts> used = cluster.requestsByNode(pod -> !leaving.contains(pod.node()));
        for (NodeInfo node : cluster.nodes().values()) {
            nodeSize.put(node.zone(), node.allocatable());
            if (leaving.contains(node.name())) {
                lostNodes.merge(node.zone(), 1, Integer::sum);
                shortage.merge(node.zone(), tied.getOrDefault(node.name(), Amounts.NONE), Amounts::plus);
            } else if (node.isSchedulable() && node.taints().stream().noneMatch(Taint::preventsScheduling)) {
                remainingNodes.merge(node.zone(), 1, Integer::sum);
                shortage.merge(node.zone(), used.getOrDefault(node.name(), Amounts.NONE).minus(node.allocatable()),
                        Amounts::plus);
            }
        }
    }

    private static boolean isTied(ObjectView pod) {
        ObjectView spec = pod.at("spec");
        return !PodSpecs.claims(pod).isEmpty() || Stream.of("nodeSelector", "affinity", "topologySpreadConstraints")
                .anyMatch(field -> spec.at(field).isPresent() && spec.at(field).tree().toString().contains("/zone"));
    }

    /** Returns the model for the next node, out of one for each possible zone. */
    public NodeModel next(List<NodeModel> candidates) {
        NodeModel chosen = Collections.min(candidates,
                Comparator.comparingDouble((NodeModel model) -> -nodesShort(model.zone()))
                        .thenComparingInt(model -> -Math.max(0, lostNodes.getOrDefault(model.zone(), 0)))
                        .thenComparingInt(model -> remainingNodes.getOrDefault(model.zone(), 0)));
        String zone = chosen.zone();
        shortage.computeIfPresent(zone, (same, amounts) -> amounts.minus(nodeSize.getOrDefault(zone, Amounts.NONE)));
        lostNodes.merge(zone, -1, Integer::sum);
        remainingNodes.merge(zone, 1, Integer::sum);
        return chosen;
    }

    private double nodesShort(String zone) {
        Amounts size = nodeSize.getOrDefault(zone, Amounts.NONE);
        return RESOURCES.stream().mapToDouble(
                name -> (double) shortage.getOrDefault(zone, Amounts.NONE).amount(name)
                        / Math.max(1, size.amount(name)))
                .reduce(0, Math::max);
    }
}
