package io.myriad.whatif.change;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Waits until the copy has settled: nothing changes, the services' queues are empty, and no object shows that a step is
 * due. Queues alone do not suffice, since they lack delayed keys and in-flight watch events.
 */
public final class Settling {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    /** Exceeds the delays with which controllers batch changes of pods. */
    static final Duration QUIET = Duration.ofMillis(600);
    /** After this time without any change, a step that is due counts as stalled. */
    static final Duration STALLED = Duration.ofSeconds(8);
    /** The pause after a check for recovery, as a multiple of its duration. */
    private static final int CHECK_SHARE = 4;

    /** The copy, as far as waiting needs it. */
    public interface Probe {
        /** Returns a number that grows with every relevant change. */
        long changes();

        /** Performs the steps of absent controllers, and returns whether the informers show all own writes. */
        boolean catchUp() throws InterruptedException;

        boolean areQueuesEmpty();

        ClusterSnapshot snapshot();

        /** Whether a new node still lacks a pod of a DaemonSet. */
        boolean awaitsDaemons(ClusterSnapshot cluster);

        /** Makes controllers try again at once, in place of their backoff. */
        void retry(List<ControllerInfo> failed) throws InterruptedException;

        /** Removes {@code ReplicaFailure} conditions, which keep their first message although the cause may change. */
        void clearFailures(List<ControllerInfo> failed) throws InterruptedException;

        long nanoTime();

        void pause(Duration duration) throws InterruptedException;
    }

    /** The copy was still changing at the time limit. */
    public static final class TimeoutException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public TimeoutException(Duration limit) {
            super("the copy was still changing after " + limit.toSeconds() + " s");
        }
    }

    /** The numbers of a workload's active pods. */
    private record Pods(int serving, int waiting) {}

    private final Probe probe;
    private final Set<String> schedulers;
    private final Duration limit;
    private Set<Workload> stalled = Set.of();
    private @Nullable Map<Workload, Pods> lastSettled;

    /** @param schedulers the scheduler names that the copy serves */
    public Settling(Probe probe, Set<String> schedulers, Duration limit) {
        this.probe = probe;
        this.schedulers = schedulers;
        this.limit = limit;
    }

    /** Returns the workloads and Nodes for which a step was due when the copy last came to rest. */
    public Set<Workload> stalled() {
        return stalled;
    }

    public ClusterSnapshot settle() throws InterruptedException {
        return recover(() -> false);
    }

    /** Returns early once a condition holds and every workload is as well off as when the copy last settled. */
    public ClusterSnapshot recover(BooleanSupplier condition) throws InterruptedException {
        long startNanos = probe.nanoTime();
        long changes = -1;
        boolean retried = false;
        boolean cleared = false;
        // Polls are counted instead of time, so that a suspended machine does not pass for a quiet one.
        Duration quiet = Duration.ZERO;
        Duration nextCheck = QUIET;
        while (probe.nanoTime() - startNanos < limit.toNanos()) {
            long pollNanos = probe.nanoTime();
            boolean current = probe.catchUp();
            if (!current || changes != probe.changes()) {
                changes = current ? probe.changes() : -1;
                quiet = Duration.ZERO;
                nextCheck = QUIET;
                retried = false;
                if (current && condition.getAsBoolean()) {
                    ClusterSnapshot cluster = probe.snapshot();
                    if (hasRecovered(cluster)) {
                        return cluster;
                    }
                }
                probe.pause(Duration.ofNanos(CHECK_SHARE * (probe.nanoTime() - pollNanos)));
            } else if (quiet.compareTo(nextCheck) >= 0 && probe.areQueuesEmpty()) {
                ClusterSnapshot cluster = probe.snapshot();
                List<ControllerInfo> failed = cluster.controllers().values().stream()
                        .filter(one -> one.missing() > 0 && !one.failure().isEmpty()).toList();
                Set<Workload> due = due(cluster);
                if (!failed.isEmpty() && !retried) {
                    if (!cleared) {
                        probe.clearFailures(failed);
                        cleared = true;
                    }
                    probe.retry(failed);
                    retried = true;
                } else if (changes == probe.changes() && (stalled.containsAll(due) || nextCheck.equals(STALLED))) {
                    stalled = due;
                    lastSettled = count(cluster);
                    return cluster;
                } else {
                    nextCheck = STALLED;
                }
                quiet = Duration.ZERO;
            }
            probe.pause(POLL_INTERVAL);
            quiet = quiet.plus(POLL_INTERVAL);
        }
        throw new TimeoutException(limit);
    }

    private boolean hasRecovered(ClusterSnapshot cluster) {
        Map<Workload, Pods> before = lastSettled;
        if (before == null || !dueNodes(cluster).allMatch(stalled::contains) || probe.awaitsDaemons(cluster)) {
            return false;
        }
        Map<Workload, Pods> now = count(cluster);
        Pods none = new Pods(0, 0);
        return before.entrySet().stream()
                .allMatch(was -> now.getOrDefault(was.getKey(), none).serving >= was.getValue().serving)
                && now.entrySet().stream()
                        .allMatch(is -> is.getValue().waiting <= before.getOrDefault(is.getKey(), none).waiting);
    }

    /** The pods that belong to a node come and go with it, so they never count as serving. */
    private static Map<Workload, Pods> count(ClusterSnapshot cluster) {
        Map<Workload, Pods> counts = new HashMap<>();
        for (PodInfo pod : cluster.pods()) {
            boolean serving = cluster.isServing(pod);
            if (serving
                    ? pod.management() != PodInfo.Management.NODE
                    : pod.phase() != PodInfo.Phase.ENDED || pod.terminating()) {
                counts.merge(pod.owner(), serving ? new Pods(1, 0) : new Pods(0, 1),
                        (one, other) -> new Pods(one.serving + other.serving, one.waiting + other.waiting));
            }
        }
        return counts;
    }

    /** Returns the workloads and Nodes that some service has yet to act on. */
    private Set<Workload> due(ClusterSnapshot cluster) {
        Set<Workload> waiting = cluster.pods().stream()
                .filter(pod -> !cluster.isServing(pod) && pod.phase() != PodInfo.Phase.ENDED).map(cluster::workload)
                .collect(Collectors.toCollection(HashSet::new));
        Set<Workload> due = new HashSet<>();
        cluster.pods().stream().filter(pod -> isDue(cluster, pod)).map(cluster::workload).forEach(due::add);
        Map<Workload, Integer> revisions = new HashMap<>();
        for (ControllerInfo one : cluster.controllers().values()) {
            boolean waitsForPods = waiting.contains(one.id()) && Set.of("StatefulSet", "Job").contains(one.id().kind());
            if (!one.observed() || (one.missing() > 0 && one.failure().isEmpty() && !waitsForPods)) {
                due.add(one.workload());
            }
            if (one.id().kind().equals("ReplicaSet") && one.workload().kind().equals("Deployment")
                    && one.desired() > 0) {
                revisions.merge(one.workload(), 1, Integer::sum);
                if (one.missing() > 0) {
                    waiting.add(one.workload());
                }
            }
        }
        // A rollout is incomplete, and nothing holds it up.
        revisions.entrySet().stream().filter(entry -> entry.getValue() > 1 && !waiting.contains(entry.getKey()))
                .forEach(entry -> due.add(entry.getKey()));
        dueNodes(cluster).forEach(due::add);
        return due;
    }

    /** Returns the Nodes that have yet to start, or whose taints do not follow their state yet. */
    private static Stream<Workload> dueNodes(ClusterSnapshot cluster) {
        return cluster.nodes().values().stream()
                .filter(node -> node.ready() == (hasTaint(node, "not-ready") || hasTaint(node, "unreachable"))
                        || node.cordoned() != hasTaint(node, "unschedulable")
                        || (!node.ready() && "true".equals(node.labels().get(SimulatedNodes.LABEL))))
                .map(node -> new Workload("Node", "", node.name()));
    }

    private static boolean hasTaint(NodeInfo node, String condition) {
        return !node.taints().isEmpty()
                && node.taints().stream().anyMatch(taint -> taint.key().equals("node.kubernetes.io/" + condition));
    }

    private boolean isDue(ClusterSnapshot cluster, PodInfo pod) {
        PodInfo.Placement placement = pod.placement();
        if (placement != null) {
            return pod.isActive() && pod.waiting().isEmpty() && schedulers.contains(placement.scheduler());
        }
        return cluster.isOnReadyNode(pod)
                && (pod.terminating() || (pod.phase() != PodInfo.Phase.READY && pod.isActive() && !pod.held()
                        && !pod.isBlocked()));
    }
}
