package io.myriad.cli.whatif;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.cli.error.UserError;

/**
 * Waits until the copy has settled: nothing changes, the services' queues are empty, and no object shows that a step is
 * due. Queues alone do not suffice, since they lack delayed keys and watch events that are in flight.
 */
final class Settling {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /** Exceeds the delays with which controllers batch changes of pods. */
    private static final Duration QUIET = Duration.ofMillis(600);
    /** After this time without any change, a step that seems due counts as one that will not be taken. */
    private static final Duration STALLED = Duration.ofSeconds(4);

    /** Work that depends on the copy's progress, and is resumed at every poll. */
    interface Task {
        void resume() throws InterruptedException;
    }

    private final WatchedCluster cluster;
    private final ServiceQueues queues;
    private final Duration limit;
    private Set<Object> stalled = Set.of();

    Settling(WatchedCluster cluster, ServiceQueues queues, Duration limit) {
        this.cluster = cluster;
        this.queues = queues;
        this.limit = limit;
    }

    ClusterSnapshot await() throws IOException, InterruptedException {
        return await(() -> {});
    }

    ClusterSnapshot await(Task task) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        long changes = -1;
        // Polls are counted instead of time, so that a suspended machine does not pass for a quiet one.
        Duration quiet = Duration.ZERO;
        Duration nextCheck = QUIET;
        while (System.nanoTime() - startNanos < limit.toNanos()) {
            task.resume();
            if (changes != cluster.changes() || !cluster.isSynced()) {
                changes = cluster.changes();
                quiet = Duration.ZERO;
                nextCheck = QUIET;
            } else if (quiet.compareTo(nextCheck) >= 0 && queues.areEmpty()) {
                ClusterSnapshot snapshot = cluster.snapshot();
                Set<Object> due = due(snapshot);
                if (changes == cluster.changes() && (stalled.containsAll(due) || nextCheck.equals(STALLED))) {
                    stalled = due;
                    return snapshot;
                }
                quiet = Duration.ZERO;
                nextCheck = STALLED;
            }
            Thread.sleep(POLL_INTERVAL);
            quiet = quiet.plus(POLL_INTERVAL);
        }
        throw new UserError("the copy is still changing after " + limit.toSeconds()
                + " s; raise --wait, or inspect it with 'myriad create cluster --from'");
    }

    /** Returns the pods, controllers and Nodes that some service has yet to act on. */
    private static Set<Object> due(ClusterSnapshot cluster) {
        Set<Workload> waitingForPod = cluster.pods().stream().filter(pod -> !cluster.isServing(pod)).map(PodInfo::owner)
                .filter(owner -> owner.kind().equals("StatefulSet")).collect(Collectors.toSet());
        Set<Object> due = new HashSet<>();
        cluster.pods().stream().filter(pod -> isDue(cluster, pod)).forEach(due::add);
        cluster.controllers().values().stream().filter(one -> !one.observed()
                || (one.missing() > 0 && one.failure().isEmpty() && !waitingForPod.contains(one.id())))
                .forEach(due::add);
        cluster.nodes().values().stream().filter(node -> node.isSchedulable() == node.taints().stream()
                .anyMatch(taint -> NodeChanges.isConditionTaint(taint.key()))).forEach(due::add);
        return due;
    }

    private static boolean isDue(ClusterSnapshot cluster, PodInfo pod) {
        if (pod.node().isEmpty()) {
            return pod.isActive() && pod.waiting().isEmpty();
        }
        return cluster.isOnReadyNode(pod)
                && (pod.terminating() || (pod.phase() == PodInfo.Phase.PENDING && !pod.held()));
    }
}
