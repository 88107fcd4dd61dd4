package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.whatif.source.StandIn;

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

    /** Returns the pods that are gone and that neither a controller nor a stand-in replaces. */
    List<Pods> notRecreated() {
        Map<Workload, Long> replaced = count(after, standInPods());
        List<PodInfo> gone = gone(before.pods().stream().filter(pod -> pod.isActive() && before.isOnReadyNode(pod)))
                .toList();
        return Stream.concat(
                groups(gone.stream().filter(pod -> pod.management() == PodInfo.Management.NONE), "it has no controller")
                        .stream(),
                groups(gone.stream().filter(StandIn::isNeeded), "").stream()
                        .map(pods -> new Pods(pods.workload, pods.pods - replaced.getOrDefault(pods.workload, 0L),
                                "the old pod still exists, or its replacement was refused"))
                        .filter(pods -> pods.pods > 0))
                .toList();
    }

    /** Returns the pods that were created in place of absent controllers. */
    List<Pods> standIns() {
        return Stream.concat(
                groups(standInPods().filter(pod -> pod.management() == PodInfo.Management.OPERATOR),
                        "its operator does not run in the copy").stream(),
                groups(standInPods().filter(pod -> pod.management() == PodInfo.Management.MISSING),
                        "its owner was not imported").stream())
                .toList();
    }

    private Stream<PodInfo> standInPods() {
        Set<String> old = before.pods().stream().filter(StandIn::isNeeded).map(PodInfo::uid)
                .collect(Collectors.toSet());
        return after.pods().stream().filter(pod -> pod.isActive() && StandIn.isNeeded(pod) && !old.contains(pod.uid()));
    }

    /**
     * Returns the pods that were not ready before the change and are neither pending nor known to have recovered.
     *
     * @param rolledOut the workloads whose pods have a new template, which may have repaired them
     */
    List<Pods> unready(Set<Workload> rolledOut) {
        Map<String, PodInfo> now = after.pods().stream().filter(PodInfo::isActive)
                .collect(Collectors.toMap(PodInfo::uid, pod -> pod));
        Predicate<PodInfo> stays = pod -> now.containsKey(pod.uid()) && !after.isServing(now.get(pod.uid()));
        List<PodInfo> failing = before.pods().stream().filter(pod -> isFailing(before, pod)
                && (pod.management() != PodInfo.Management.NODE || after.isOnReadyNode(pod))).toList();
        return Stream.of(
                groups(failing.stream().filter(pod -> stays.test(pod) && pod.phase() == PodInfo.Phase.NOT_READY),
                        "it runs, but is not ready"),
                groups(failing.stream()
                        .filter(pod -> !now.containsKey(pod.uid()) && !rolledOut.contains(before.workload(pod))),
                        "it was failing, and its replacement may fail too"),
                groups(before.pods().stream().filter(pod -> isStranded(before, pod) && stays.test(pod)),
                        "its node is not ready"))
                .flatMap(List::stream).toList();
    }

    /** Whether a pod fails on a working node. A Job's pod is not ready once one of its containers has finished. */
    static boolean isFailing(ClusterSnapshot cluster, PodInfo pod) {
        return pod.isActive() && pod.held() && cluster.isOnReadyNode(pod) && (pod.phase() == PodInfo.Phase.NOT_READY
                ? !pod.owner().kind().equals("Job")
                : pod.phase() == PodInfo.Phase.PENDING);
    }

    private static boolean isStranded(ClusterSnapshot cluster, PodInfo pod) {
        return pod.isActive() && pod.phase() != PodInfo.Phase.PENDING && !cluster.isOnReadyNode(pod)
                && pod.management() != PodInfo.Management.NODE;
    }

    /** Returns the number of pods by workload that are pending, missing or not ready. */
    static Map<Workload, Long> unavailable(ClusterSnapshot cluster) {
        Map<Workload, Long> pods = count(cluster, cluster.pods().stream().filter(
                pod -> isStranded(cluster, pod)
                        || (isFailing(cluster, pod) && pod.phase() == PodInfo.Phase.NOT_READY)));
        PendingGroup.of(cluster).forEach(group -> pods.merge(group.workload(), group.pods(), Long::sum));
        return pods;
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
