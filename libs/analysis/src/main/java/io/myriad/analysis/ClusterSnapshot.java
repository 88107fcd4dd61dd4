package io.myriad.analysis;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The pods, Nodes and controllers of a cluster at one time. */
public record ClusterSnapshot(List<PodInfo> pods, Map<String, NodeInfo> nodes,
        Map<Workload, ControllerInfo> controllers) {
    public static ClusterSnapshot of(Collection<PodInfo> pods, Collection<NodeInfo> nodes,
            Collection<ControllerInfo> controllers) {
        return new ClusterSnapshot(List.copyOf(pods),
                nodes.stream()
                        .collect(Collectors.toMap(NodeInfo::name, node -> node, (first, last) -> last, TreeMap::new)),
                controllers.stream().collect(Collectors.toMap(ControllerInfo::id, one -> one, (first, last) -> last)));
    }

    public Workload workload(PodInfo pod) {
        ControllerInfo controller = controllers.get(pod.owner());
        return controller == null ? pod.owner() : controller.workload();
    }

    public boolean isOnReadyNode(PodInfo pod) {
        NodeInfo node = nodes.get(pod.node());
        return node != null && node.ready();
    }

    /** Whether a pod counts as a ready replica. */
    public boolean isServing(PodInfo pod) {
        return pod.phase() == PodInfo.Phase.READY && !pod.terminating() && isOnReadyNode(pod);
    }

    /** Sums the requests of the selected pods by node. */
    public Map<String, Amounts> requestsByNode(Predicate<PodInfo> selected) {
        return pods.stream().filter(pod -> pod.phase() != PodInfo.Phase.ENDED && selected.test(pod))
                .collect(Collectors.toMap(PodInfo::node, PodInfo::requests, Amounts::plus));
    }
}
