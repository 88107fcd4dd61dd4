package io.myriad.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the workloads before and after a change. The pods that belong to a lost node are not counted. */
public record Impact(ClusterSnapshot before, ClusterSnapshot after) {
    /**
     * A workload with fewer ready replicas.
     *
     * @param down whether it has none left
     */
    public record Loss(Workload workload, long readyBefore, long readyAfter, long lost, boolean down) {}

    /** A number of pods of one workload, and what has happened to them. */
    public record Pods(Workload workload, long pods, String cause) {}

    /** Returns the losses, the worst first. Scaling a workload down is no loss. */
    public List<Loss> losses() {
        Map<Workload, Long> now = count(after, after.pods().stream().filter(after::isServing));
        List<Loss> losses = new ArrayList<>();
        count(before, servingBefore()).forEach((workload, ready) -> {
            ControllerInfo controller = after.controllers().get(workload);
            long left = now.getOrDefault(workload, 0L);
            long lost = (controller == null ? ready : Math.min(ready, controller.desired())) - left;
            if (lost > 0) {
                losses.add(new Loss(workload, ready, left, lost, left == 0));
            }
        });
        losses.sort(Comparator.comparing(Loss::down).thenComparingLong(Loss::lost).reversed());
        return losses;
    }

    /** Returns the number of ready pods that have stopped serving, whether or not they were replaced. */
    public long displaced() {
        return gone(servingBefore()).count();
    }

    /** Returns the pods that are gone and that no controller of the copy replaces. */
    public List<Pods> notRecreated() {
        Map<PodInfo.Management, String> causes = new EnumMap<>(Map.of(PodInfo.Management.NONE, "it has no controller",
                PodInfo.Management.OPERATOR, "its operator does not run in the copy",
                PodInfo.Management.MISSING, "its owner was not imported"));
        List<PodInfo> gone = gone(before.pods().stream().filter(pod -> pod.isActive() && before.isOnReadyNode(pod)))
                .toList();
        return causes.entrySet().stream().flatMap(
                cause -> groups(gone.stream().filter(pod -> pod.management() == cause.getKey()), cause.getValue())
                        .stream())
                .toList();
    }

    /** Groups pods by workload. */
    public List<Pods> groups(Stream<PodInfo> pods, String cause) {
        return count(after, pods).entrySet().stream().map(entry -> new Pods(entry.getKey(), entry.getValue(), cause))
                .toList();
    }

    private Stream<PodInfo> servingBefore() {
        return before.pods().stream().filter(before::isServing)
                .filter(pod -> pod.management() != PodInfo.Management.NODE || after.isOnReadyNode(pod));
    }

    private Stream<PodInfo> gone(Stream<PodInfo> pods) {
        Set<String> remaining = after.pods().stream().filter(pod -> pod.isActive() && after.isOnReadyNode(pod))
                .map(PodInfo::uid).collect(Collectors.toSet());
        return pods.filter(pod -> !remaining.contains(pod.uid()));
    }

    private static Map<Workload, Long> count(ClusterSnapshot cluster, Stream<PodInfo> pods) {
        return pods.collect(Collectors.groupingBy(cluster::workload, TreeMap::new, Collectors.counting()));
    }
}
