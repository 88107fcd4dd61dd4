package io.myriad.dashboard.cluster;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;

/**
 * The aggregated state of a cluster at one time, which all pages share.
 *
 * @param workloads the workloads, and the unhealthy pods that belong to none; the most urgent first
 * @param troubles all Nodes and controllers, with only the unhealthy pods
 */
public record Overview(Summary summary, Map<String, NodeUsage> nodes, List<WorkloadRow> workloads,
        List<PendingGroup> pending, ClusterSnapshot troubles) {
    /** A node with the requests of its pods. */
    public record NodeUsage(NodeState state, Usage requested, Usage allocatable) {}

    /** The numbers of objects by state, and the resources of the ready nodes. */
    public record Summary(Map<NodeState.Health, Long> nodes, Map<PodState.Group, Integer> pods,
            Map<WorkloadState.Health, Long> workloads, Usage requested, Usage allocatable) {}

    /** A workload in a list. */
    public record WorkloadRow(Workload workload, WorkloadState.Health health, long desired, long ready, long updated,
            String message) {}

    static Overview of(List<NodeState> nodes, List<WorkloadState> workloads, PodTotals.Snapshot pods) {
        Map<String, NodeUsage> usage = new HashMap<>();
        Usage requested = Usage.NONE;
        Usage allocatable = Usage.NONE;
        for (NodeState node : nodes) {
            NodeUsage one = new NodeUsage(node, pods.byNode().getOrDefault(node.info().name(), Usage.NONE),
                    Usage.of(node.info().allocatable()));
            usage.put(node.info().name(), one);
            if (node.info().ready()) {
                requested = requested.plus(one.requested);
                allocatable = allocatable.plus(one.allocatable);
            }
        }
        ClusterSnapshot troubles = ClusterSnapshot.of(pods.unhealthy().stream().map(PodState::info).toList(),
                nodes.stream().map(NodeState::info).toList(), workloads.stream().map(WorkloadState::info).toList());
        List<WorkloadRow> rows = rows(workloads, pods.unhealthy(), troubles.controllers().keySet());
        return new Overview(
                new Summary(count(nodes, NodeState::health), pods.counts(), count(rows, WorkloadRow::health), requested,
                        allocatable),
                usage, rows, PendingGroup.of(troubles), troubles);
    }

    private static List<WorkloadRow> rows(List<WorkloadState> workloads, List<PodState> unhealthy,
            Set<Workload> known) {
        // A ReplicaSet is represented by its Deployment. One of another owner is listed while it has replicas.
        Stream<WorkloadRow> controllers = workloads.stream()
                .filter(one -> one.info().id().equals(one.info().workload())
                        || (!known.contains(one.info().workload()) && one.desired() > 0))
                .map(one -> new WorkloadRow(one.info().id(), one.health(), one.desired(), one.ready(), one.updated(),
                        one.info().failure()));
        Stream<WorkloadRow> single = unhealthy.stream()
                .filter(pod -> !pod.info().terminating() && pod.info().management() != PodInfo.Management.BUILTIN
                        && !known.contains(pod.info().owner()))
                .map(pod -> new WorkloadRow(new Workload("Pod", pod.info().key().namespace(), pod.info().key().name()),
                        pod.group() == PodState.Group.FAILED ? WorkloadState.Health.FAILED : WorkloadState.Health.DOWN,
                        1, 0, 1, pod.status()));
        return Stream.concat(controllers, single)
                .sorted(Comparator.comparing(WorkloadRow::health).thenComparing(WorkloadRow::workload)).toList();
    }

    private static <T, K> Map<K, Long> count(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, Collectors.counting()));
    }
}
