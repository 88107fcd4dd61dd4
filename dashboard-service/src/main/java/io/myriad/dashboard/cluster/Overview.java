package io.myriad.dashboard.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.FailureEvent;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.dashboard.cluster.WorkloadState.Health;

/**
 * The aggregated state of a cluster at one time, which all pages share.
 *
 * @param workloads the workloads, and the unhealthy pods that belong to none; the most urgent first
 * @param standalone the first of the healthy pods that belong to no workload
 * @param troubles all Nodes and controllers, with only the unhealthy pods
 */
public record Overview(Summary summary, Map<String, NodeUsage> nodes, List<WorkloadRow> workloads,
        Rows<WorkloadRow> standalone, Map<Workload, WorkloadState> states, Set<String> namespaces,
        List<PendingGroup> pending, ClusterSnapshot troubles, Function<PodState, Diagnosis> diagnosis) {
    /** A node with the requests of its pods, and the numbers of the unhealthy ones. */
    public record NodeUsage(NodeState state, Usage requested, Usage allocatable, Map<Standing, Long> unhealthy) {}

    /** The numbers of objects by state, and the resources of the ready nodes. */
    public record Summary(Map<NodeState.Health, Long> nodes, Map<PodState.Group, Integer> pods,
            Map<Standing, Long> unhealthyPods, Map<Health, Long> workloads, Usage requested, Usage allocatable) {}

    static Overview of(List<NodeState> nodes, List<WorkloadState> workloads, PodTotals.Snapshot pods,
            Warning.Source warnings, long now) {
        ClusterSnapshot troubles = ClusterSnapshot.of(pods.unhealthy().stream().map(PodState::info).toList(),
                nodes.stream().map(NodeState::info).toList(), workloads.stream().map(WorkloadState::info).toList());
        Diagnosis.Evidence evidence = new Diagnosis.Evidence(new HashMap<>(troubles.nodes()), warnings, now);
        Function<PodState, Diagnosis> diagnosis = pod -> Diagnosis.of(pod, evidence);
        List<Diagnosis> unhealthy = pods.unhealthy().stream().map(diagnosis).toList();
        Map<String, NodeUsage> usage = usage(nodes, pods, unhealthy);
        Map<Workload, WorkloadState> states = new HashMap<>();
        workloads.forEach(state -> states.put(state.info().id(), state));
        Set<String> namespaces = new HashSet<>(pods.namespaces());
        states.keySet().forEach(workload -> namespaces.add(workload.namespace()));
        List<WorkloadRow> rows = rows(states, unhealthy, evidence);
        Map<Health, Long> health = count(rows, WorkloadRow::health);
        pods.standaloneCounts().forEach((state, count) -> health.merge(state, count.longValue(), Long::sum));
        Summary summary = new Summary(count(nodes, NodeState::health), pods.counts(),
                count(unhealthy, Diagnosis::standing), health, sumOfReady(usage, NodeUsage::requested),
                sumOfReady(usage, NodeUsage::allocatable));
        return new Overview(summary, usage, rows, pods.standalone(), states, namespaces,
                pendingGroups(troubles, rows, unhealthy),
                troubles, diagnosis);
    }

    /** Returns the controller of a pod's controller, such as a Deployment or CronJob; or else the given one. */
    public Workload ownerOf(Workload controller) {
        WorkloadState state = states.get(controller);
        return state == null ? controller : state.owner();
    }

    private static Map<String, NodeUsage> usage(List<NodeState> nodes, PodTotals.Snapshot pods,
            List<Diagnosis> unhealthy) {
        Map<String, Map<Standing, Long>> standings = unhealthy.stream()
                .filter(one -> one.pod().info().phase() != PodInfo.Phase.ENDED)
                .collect(Collectors.groupingBy(one -> one.pod().info().node(),
                        Collectors.groupingBy(Diagnosis::standing, Collectors.counting())));
        Map<String, NodeUsage> usage = new HashMap<>();
        for (NodeState node : nodes) {
            String name = node.info().name();
            usage.put(name, new NodeUsage(node, pods.byNode().getOrDefault(name, Usage.NONE),
                    Usage.of(node.info().allocatable()), standings.getOrDefault(name, Map.of())));
        }
        return usage;
    }

    /** Groups the pending pods with the same causes from Events as {@code myriad explain pending}. */
    private static List<PendingGroup> pendingGroups(ClusterSnapshot troubles, List<WorkloadRow> rows,
            List<Diagnosis> unhealthy) {
        List<FailureEvent> events = new ArrayList<>();
        for (WorkloadRow row : rows) {
            row.causes().stream().filter(cause -> cause.reason().equals("FailedCreate"))
                    .forEach(cause -> events.add(new FailureEvent(row.workload(), cause.reason(), cause.message(), 0)));
        }
        for (Diagnosis one : unhealthy) {
            Cause cause = one.cause();
            if (cause != null && cause.reason().equals(FailureEvent.FAILED_ATTACH)) {
                events.add(new FailureEvent(one.pod().id(), cause.reason(), cause.message(), 0));
            }
        }
        return PendingGroup.of(FailureEvent.explain(troubles, events));
    }

    private static Usage sumOfReady(Map<String, NodeUsage> nodes, Function<NodeUsage, Usage> amount) {
        return nodes.values().stream().filter(node -> node.state.info().ready()).map(amount).reduce(Usage.NONE,
                Usage::plus);
    }

    private static List<WorkloadRow> rows(Map<Workload, WorkloadState> states, List<Diagnosis> unhealthy,
            Diagnosis.Evidence evidence) {
        List<WorkloadRow> rows = new ArrayList<>();
        Map<Workload, List<Diagnosis>> pods = new HashMap<>();
        for (Diagnosis one : unhealthy) {
            PodInfo pod = one.pod().info();
            WorkloadState controller = one.pod().isStandalone() ? null : states.get(pod.owner());
            if (controller != null) {
                pods.computeIfAbsent(listedAs(controller, states), _ -> new ArrayList<>()).add(one);
            } else if (!pod.terminating() && pod.management() != PodInfo.Management.BUILTIN) {
                rows.add(WorkloadRow.of(one));
            }
        }
        List<Assessment> listed = states.values().stream()
                .filter(one -> one.info().id().equals(one.info().workload())
                        || (one.info().id().equals(listedAs(one, states)) && one.desired() > 0))
                .map(one -> new Assessment(one, pods.getOrDefault(one.info().id(), List.of()), evidence)).toList();
        Map<Workload, Assessment> latestJobs = listed.stream().filter(one -> one.state().is("Job"))
                .collect(Collectors.toMap(one -> one.state().owner(), one -> one,
                        BinaryOperator.maxBy(Comparator.comparingLong(one -> one.state().created()))));
        for (Assessment one : listed) {
            rows.add(one.state().is("CronJob") ? one.cronJob(latestJobs.get(one.state().info().id())) : one.row());
        }
        rows.sort(WorkloadRow.BY_URGENCY);
        return rows;
    }

    /** A ReplicaSet is represented by its Deployment, but not by an owner that the dashboard does not read. */
    private static Workload listedAs(WorkloadState state, Map<Workload, WorkloadState> states) {
        return states.containsKey(state.info().workload()) ? state.info().workload() : state.info().id();
    }

    private static <T, K> Map<K, Long> count(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, HashMap::new, Collectors.counting()));
    }
}
