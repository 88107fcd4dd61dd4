package io.myriad.scheduler.loop;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Decision;
import io.myriad.scheduler.core.Diagnosis;
import io.myriad.scheduler.core.ExtensionPoint;
import io.myriad.scheduler.core.Preemptor;
import io.myriad.scheduler.model.DisruptionBudget;
import io.myriad.scheduler.model.DisruptionBudgets;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.queue.QueuedPod;
import io.myriad.scheduler.queue.SchedulingQueue;

/**
 * Handles pods that could not be scheduled: preempts other pods, keeps track of nominated nodes, and reports the reason
 * in an event and in the pod's status. Used only by the thread of the {@link SchedulingLoop}.
 */
final class FailureHandler {
    private final ClusterState cluster;
    private final SchedulingQueue queue;
    private final PodWriter writer;
    private final LoopListener listener;
    private final DisruptionBudgets budgets = new DisruptionBudgets();
    /** The nominated node by pod UID. */
    private final Map<String, String> nominations = new HashMap<>();

    FailureHandler(ClusterState cluster, SchedulingQueue queue, PodWriter writer, LoopListener listener) {
        this.cluster = cluster;
        this.queue = queue;
        this.writer = writer;
        this.listener = listener;
    }

    /** Adds or updates a PodDisruptionBudget, or removes it if null. */
    void setBudget(String namespace, String name, @Nullable DisruptionBudget budget) {
        budgets.set(namespace, name, budget);
    }

    void refuse(QueuedPod queued, Preemptor preemptor, Decision.Unschedulable refusal, long nowMillis,
            long startNanos) {
        Pod pod = queued.pod();
        Diagnosis diagnosis = refusal.diagnosis();
        if (refusal.idle() != null) {
            writer.deallocate(refusal.idle());
        }
        String preemption = "";
        String nominated = "";
        if (!diagnosis.isNoNodes()) {
            long start = System.nanoTime();
            Preemptor.Outcome outcome = preemptor.find(pod, diagnosis, budgets);
            listener.passed(ExtensionPoint.POST_FILTER, queued.profile(), outcome.node() != null,
                    System.nanoTime() - start);
            preemption = outcome.message();
            listener.preempted(outcome.victims().size());
            displace(pod, outcome, nowMillis);
            nominated = outcome.node();
        }
        listener.attempted("unschedulable", queued, System.nanoTime() - startNanos);
        queue.unschedulablePods(queued, diagnosis.plugins(), nowMillis);
        explain(pod, "Unschedulable", refusal.message(preemption), nominated);
    }

    /** Executes a preemption: deletes the victims and nominates the pod for the node. */
    private void displace(Pod pod, Preemptor.Outcome outcome, long nowMillis) {
        String node = outcome.node();
        if (node == null) {
            return;
        }
        clearNomination(pod.uid());
        if (node.isEmpty()) {
            return;
        }
        for (Pod victim : outcome.victims()) {
            if (!victim.terminating()) {
                writer.preempt(victim, pod);
            }
        }
        for (Pod other : cluster.nominatedOn(node)) {
            if (other.priority() < pod.priority()) {
                clearNomination(other.uid());
                writer.updateStatus(other, null, "");
                queue.activate(other.uid(), "PreemptedNomination", nowMillis);
            }
        }
        nominate(pod, node);
    }

    /**
     * Records a FailedScheduling event and updates the pod's status. A null {@code nominatedNode} leaves the nomination
     * unchanged.
     */
    void explain(Pod pod, String reason, String message, @Nullable String nominatedNode) {
        writer.event(pod, true, "FailedScheduling", "Scheduling", message);
        Pod.Pending pending = pod.pending();
        Pod.Condition condition = new Pod.Condition(false, reason, message);
        boolean told = pending != null && condition.equals(pending.condition());
        boolean placeKnown = nominatedNode == null
                || (pending != null && nominatedNode.equals(pending.nominatedNode()));
        if (!told || !placeKnown) {
            writer.updateStatus(pod, told ? null : condition, placeKnown ? null : nominatedNode);
        }
    }

    /** Adopts the nominated node from the pod's status, but keeps a local nomination that has not been observed yet. */
    void followNomination(Pod now, String node) {
        Pod known = queue.get(now.uid());
        String before = known == null || known.pending() == null ? "" : known.pending().nominatedNode();
        if (!node.isEmpty()) {
            nominate(now, node);
        } else if (!before.isEmpty()) {
            clearNomination(now.uid());
        }
    }

    private void nominate(Pod pod, String node) {
        if (!node.equals(nominations.get(pod.uid()))) {
            clearNomination(pod.uid());
            cluster.nominate(pod, node);
            nominations.put(pod.uid(), node);
        }
    }

    void clearNomination(String uid) {
        if (nominations.remove(uid) != null) {
            cluster.clearNomination(uid);
        }
    }
}
