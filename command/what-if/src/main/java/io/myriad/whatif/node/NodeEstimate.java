package io.myriad.whatif.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.control.client.ApiObject;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;

/**
 * Estimates which new nodes pending pods need, by first-fit-decreasing packing. It considers resources, node affinity
 * and taints only, so the scheduler has to confirm the result.
 */
public final class NodeEstimate {
    private static final Comparator<PodInfo> LARGEST_FIRST = Comparator
            .comparingLong((PodInfo pod) -> pod.requests().gpus())
            .thenComparingLong(pod -> pod.requests().amount("cpu"))
            .thenComparingLong(pod -> pod.requests().amount("memory"))
            .reversed();

    /**
     * A kind of new node.
     *
     * @param room what the pods of DaemonSets leave of it
     */
    public record Shape(NodeModel model, Map<String, String> labels, List<Taint> taints, Amounts room) {
        public static Shape of(NodeModel model, Amounts room) {
            NodeInfo node = NodeInfo.of(ApiObject.of(model.named("new").node()), List.of());
            return new Shape(model, node.labels(), node.taints(), room);
        }

        public boolean admits(PodInfo pod) {
            PodInfo.Placement placement = pod.placement();
            return placement != null && pod.requests().fitsInto(room) && placement.nodes().matches("", labels)
                    && Toleration.allowsScheduling(pod.tolerations(), taints);
        }
    }

    private static final class NewNode {
        private final Shape shape;
        private final Set<Workload> owners = new HashSet<>();
        private Amounts free;

        NewNode(Shape shape) {
            this.shape = shape;
            this.free = shape.room;
        }

        boolean hasRoomFor(PodInfo pod) {
            return pod.requests().fitsInto(free)
                    && !(Objects.requireNonNull(pod.placement()).onePerNode() && owners.contains(pod.owner()));
        }
    }

    private NodeEstimate() {}

    /**
     * Returns one shape for each new node. A pod gets the first pool that admits it, and the zones of a pool take turns.
     *
     * @param shapes the candidates for a pod, in order of preference
     */
    public static List<Shape> of(List<PodInfo> pods, Function<PodInfo, List<Shape>> shapes) {
        List<NewNode> nodes = new ArrayList<>();
        IdentityHashMap<Shape, Integer> copies = new IdentityHashMap<>();
        for (PodInfo pod : pods.stream().sorted(LARGEST_FIRST).toList()) {
            List<Shape> possible = shapes.apply(pod).stream().filter(shape -> shape.admits(pod)).toList();
            if (possible.isEmpty()) {
                continue;
            }
            NewNode node = nodes.stream().filter(one -> one.hasRoomFor(pod) && possible.contains(one.shape)).findFirst()
                    .orElse(null);
            if (node == null) {
                node = new NewNode(
                        possible.stream().filter(shape -> shape.model.pool().equals(possible.getFirst().model.pool()))
                                .min(Comparator.comparingInt(shape -> copies.getOrDefault(shape, 0)))
                                .orElseThrow());
                copies.merge(node.shape, 1, Integer::sum);
                nodes.add(node);
            }
            node.free = node.free.minus(pod.requests());
            node.owners.add(pod.owner());
        }
        return nodes.stream().map(node -> node.shape).toList();
    }
}
