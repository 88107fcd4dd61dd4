package io.myriad.cli.whatif;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.api.value.Timestamps;
import io.myriad.cli.api.Concurrently;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;

/** Takes nodes out of the copy. In place of waiting for a grace period, it writes what would follow it. */
record NodeChanges(ApiClient client, InstantSource clock) {
    private static final Taint UNREACHABLE = new Taint("node.kubernetes.io/unreachable", "", Taint.Effect.NO_EXECUTE);
    /** The defaults of kube-controller-manager for a partly disrupted zone in which it evicts nothing. */
    private static final double UNHEALTHY_ZONE_THRESHOLD = 0.55;
    private static final int SMALL_ZONE_NODES_MAX = 50;
    private static final int UNHEALTHY_NODES_MIN = 3;

    /** Whether a taint follows from the state of a node, rather than from its pool. */
    static boolean isConditionTaint(String key) {
        return key.startsWith("node.kubernetes.io/");
    }

    static ApiPath path(PodInfo pod) {
        return ApiPath.of(Resources.PODS).in(pod.key().namespace()).named(pod.key().name());
    }

    void cordon(Collection<String> nodes, boolean cordoned) throws InterruptedException {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("unschedulable", cordoned);
        Concurrently.forEach(nodes,
                name -> client.patch(ApiPath.of(Resources.NODES).named(name), PatchType.MERGE, patch));
    }

    /** Stops the kubelets, and sets the condition that follows the node monitor's grace period. */
    void disconnect(Collection<String> nodes) throws InterruptedException {
        ObjectNode patch = condition("Ready", "Unknown", "NodeStatusUnknown");
        patch.putObject("metadata").putObject("annotations").put(NodeOutage.ANNOTATION, NodeOutage.UNREACHABLE.text());
        Concurrently.forEach(nodes,
                name -> client.patch(ApiPath.of(Resources.NODES).named(name).sub("status"), PatchType.STRATEGIC,
                        patch));
    }

    /** Deletes the pods of unreachable nodes whose tolerations would expire. No kubelet confirms their deletion. */
    void expireTolerations(Set<String> nodes, ClusterSnapshot cluster) throws InterruptedException {
        Concurrently.forEach(cluster.pods().stream().filter(pod -> nodes.contains(pod.node()) && pod.isActive()
                && pod.tolerations().stream().filter(toleration -> toleration.tolerates(UNREACHABLE)).limit(1)
                        .noneMatch(toleration -> toleration.seconds() == Toleration.FOREVER))
                .toList(),
                pod -> delete(pod, condition("DisruptionTarget", "True", "DeletionByTaintManager"),
                        DeleteOptions.DEFAULT));
    }

    /** Deletes Nodes, and then their pods, as the pod garbage collector would. */
    void remove(Set<String> nodes, ClusterSnapshot cluster) throws InterruptedException {
        Concurrently.forEach(nodes,
                name -> client.delete(ApiPath.of(Resources.NODES).named(name), DeleteOptions.DEFAULT));
        ObjectNode failed = condition("DisruptionTarget", "True", "DeletionByPodGC");
        failed.withObjectProperty("status").put("phase", "Failed");
        Concurrently.forEach(cluster.pods().stream().filter(pod -> nodes.contains(pod.node())).toList(),
                pod -> delete(pod, failed, DeleteOptions.DEFAULT.withGracePeriodSeconds(0)));
    }

    private void delete(PodInfo pod, ObjectNode lastStatus, DeleteOptions options) {
        // Only Jobs act on the last status of a pod, in their failure and replacement policies.
        if (pod.owner().kind().equals("Job") && pod.phase() != PodInfo.Phase.ENDED) {
            client.patch(path(pod).sub("status"), PatchType.STRATEGIC, lastStatus);
        }
        client.delete(path(pod), options);
    }

    private ObjectNode condition(String type, String status, String reason) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("status").putArray("conditions").addObject().put("type", type).put("status", status)
                .put("reason", reason).put("lastTransitionTime", Timestamps.format(clock.instant()));
        return patch;
    }

    /** Returns a warning for each zone in which Kubernetes would not evict the pods of lost nodes. */
    static List<String> suspendedEvictions(ClusterSnapshot cluster) {
        boolean anyReady = cluster.nodes().values().stream().anyMatch(NodeInfo::ready);
        List<String> warnings = new ArrayList<>();
        cluster.nodes().values().stream()
                .collect(Collectors.groupingBy(NodeInfo::zone, TreeMap::new, Collectors.toList()))
                .forEach((zone, nodes) -> {
                    long down = nodes.stream().filter(node -> !node.ready()).count();
                    if (!anyReady || (down >= UNHEALTHY_NODES_MIN && down >= UNHEALTHY_ZONE_THRESHOLD * nodes.size()
                            && down < nodes.size() && nodes.size() <= SMALL_ZONE_NODES_MAX)) {
                        warnings.add("with " + down + " of " + nodes.size() + " nodes down"
                                + (zone.isEmpty() ? "" : " in " + zone)
                                + ", Kubernetes suspends evictions; this report assumes that someone deletes their pods");
                    }
                });
        return warnings;
    }
}
