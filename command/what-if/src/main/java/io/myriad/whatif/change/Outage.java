package io.myriad.whatif.change;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;
import io.myriad.whatif.source.Remnants;

/**
 * The state that follows the loss of nodes, once all grace periods and tolerations have expired.
 *
 * @param unreachable the Nodes that remain
 * @param removed the Nodes that are deleted
 * @param fates what becomes of their pods
 * @param warnings one for each zone in which pods stay because evictions are suspended
 */
public record Outage(Set<String> unreachable, Set<String> removed, Map<Fate, List<PodInfo>> fates,
        List<String> warnings) {
    public static final Taint UNREACHABLE = new Taint("node.kubernetes.io/unreachable", "", Taint.Effect.NO_EXECUTE);
    private static final String EXCLUDED_LABEL = "node.kubernetes.io/exclude-disruption";
    /** The defaults of kube-controller-manager for a partly disrupted zone in which it evicts nothing. */
    private static final double UNHEALTHY_ZONE_THRESHOLD = 0.55;
    private static final int SMALL_ZONE_NODES_MAX = 50;
    private static final int UNHEALTHY_NODES_MIN = 3;

    /** What becomes of a pod. */
    public enum Fate {
        /** It is not evicted, and so not replaced. */
        STRANDED,
        /** It is evicted, but no kubelet confirms its deletion. */
        TERMINATING,
        /** The pod garbage collector marks it as failed and deletes it. Only Jobs act on that status. */
        FAILED,
        GONE
    }

    public static Outage of(ClusterSnapshot cluster, Set<String> unreachable, Set<String> removed, Remnants remnants) {
        Map<String, String> suspended = unreachable.isEmpty()
                ? Map.of()
                : suspendedZones(cluster, unreachable, removed);
        Map<Fate, List<PodInfo>> fates = new EnumMap<>(Fate.class);
        Set<String> warnings = new TreeSet<>();
        for (PodInfo pod : cluster.pods()) {
            Fate fate;
            if (removed.contains(pod.node())) {
                fate = pod.owner().kind().equals("Job") ? Fate.FAILED : Fate.GONE;
            } else if (!unreachable.contains(pod.node()) || pod.phase() == PodInfo.Phase.ENDED) {
                continue;
            } else if (pod.isActive() && !isEvicted(pod)) {
                fate = Fate.STRANDED;
            } else {
                String warning = suspended.get(Objects.requireNonNull(cluster.nodes().get(pod.node())).zone());
                if (warning != null && pod.isActive()) {
                    warnings.add(warning);
                    fate = Fate.STRANDED;
                } else {
                    fate = remnants.remains(pod, cluster.workload(pod)) ? Fate.TERMINATING : Fate.GONE;
                }
            }
            fates.computeIfAbsent(fate, first -> new ArrayList<>()).add(pod);
        }
        return new Outage(unreachable, removed, fates, List.copyOf(warnings));
    }

    private static boolean isEvicted(PodInfo pod) {
        return pod.management() != PodInfo.Management.NODE
                && pod.tolerations().stream().filter(toleration -> toleration.tolerates(UNREACHABLE)).limit(1)
                        .noneMatch(toleration -> toleration.seconds() == Toleration.FOREVER);
    }

    /** Returns a warning for each zone in which the node lifecycle controller evicts nothing. */
    private static Map<String, String> suspendedZones(ClusterSnapshot cluster, Set<String> unreachable,
            Set<String> removed) {
        Predicate<NodeInfo> isDown = node -> !node.ready() || unreachable.contains(node.name());
        List<NodeInfo> counted = cluster.nodes().values().stream()
                .filter(node -> !removed.contains(node.name()) && !node.labels().containsKey(EXCLUDED_LABEL)).toList();
        boolean allDown = counted.stream().allMatch(isDown);
        Map<String, String> warnings = new HashMap<>();
        counted.stream().collect(Collectors.groupingBy(NodeInfo::zone)).forEach((zone, nodes) -> {
            long down = nodes.stream().filter(isDown).count();
            if (allDown || (down >= UNHEALTHY_NODES_MIN && down >= UNHEALTHY_ZONE_THRESHOLD * nodes.size()
                    && down < nodes.size() && nodes.size() <= SMALL_ZONE_NODES_MAX)) {
                warnings.put(zone, "with " + down + " of " + nodes.size() + " nodes down"
                        + (zone.isEmpty() ? "" : " in " + zone) + ", Kubernetes suspends evictions, so their pods are"
                        + " not replaced; --remove shows what follows the deletion of the Nodes");
            }
        });
        return warnings;
    }

    public List<PodInfo> pods(Fate fate) {
        return fates.getOrDefault(fate, List.of());
    }

    public List<PodInfo> pods() {
        return fates.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the strategic merge patch for an unreachable Node. No simulator runs it any more. */
    public static ObjectNode nodePatch(Instant now) {
        ObjectNode patch = condition("Ready", "Unknown", "NodeStatusUnknown", now);
        patch.putObject("metadata").putObject("labels").put(SimulatedNodes.LABEL, "false");
        return patch;
    }

    /** Returns the strategic merge patch for the status of a pod that stays, at least for a moment. */
    public static ObjectNode podPatch(Fate fate, Instant now) {
        ObjectNode patch = condition("Ready", "False", "", now);
        ObjectNode status = patch.withObjectProperty("status");
        if (fate != Fate.STRANDED) {
            status.withArrayProperty("conditions").addObject().put("type", "DisruptionTarget").put("status", "True")
                    .put("reason", fate == Fate.FAILED ? "DeletionByPodGC" : "DeletionByTaintManager");
        }
        if (fate == Fate.FAILED) {
            status.put("phase", "Failed");
        }
        return patch;
    }

    private static ObjectNode condition(String type, String status, String reason, Instant now) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("status").putArray("conditions").addObject().put("type", type).put("status", status)
                .put("reason", reason).put("lastTransitionTime", Timestamps.format(now));
        return patch;
    }
}
