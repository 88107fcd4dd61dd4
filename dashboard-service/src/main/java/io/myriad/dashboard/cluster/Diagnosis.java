package io.myriad.dashboard.cluster;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;

/**
 * How a pod is doing and why, judged by its status, its node, its Events and the time.
 *
 * @param cause null if it is healthy
 * @param stranded whether its node is missing or not ready
 */
public record Diagnosis(PodState pod, Standing standing, @Nullable Cause cause, boolean stranded) {
    private static final Cause TERMINATING = new Cause("Terminating", "waiting for the pod to be removed", 1);

    /** What a diagnosis depends on besides the object; {@code now} is in milliseconds since the epoch. */
    record Evidence(Map<String, NodeInfo> nodes, Warning.Source warnings, long now) {}

    static Diagnosis of(PodState pod, Evidence evidence) {
        if (pod.isHealthy()) {
            return healthy(pod);
        }
        Symptom symptom = pod.symptom();
        Cause outage = outage(pod.info(), evidence.nodes);
        if (outage != null) {
            return new Diagnosis(pod, symptom == null ? Standing.TERMINATING : Standing.FAILING, outage, true);
        }
        if (symptom == null) {
            return new Diagnosis(pod, Standing.TERMINATING, TERMINATING, false);
        }
        Cause cause = symptom.cause();
        Warning warning = evidence.warnings.latest(pod.info().uid(), symptom.topics(), symptom.since()).orElse(null);
        if (warning != null && warning.topic() == Warning.Topic.SANDBOX) {
            return new Diagnosis(pod, Standing.BLOCKED, new Cause(warning.reason(), warning.message(), 1), false);
        }
        boolean overdue = symptom.standing() == Standing.STARTING && evidence.now > symptom.deadline();
        return new Diagnosis(pod, overdue ? Standing.BLOCKED : symptom.standing(),
                warning == null ? cause : new Cause(cause.reason(), cause.message() + "; " + warning.message(), 1),
                false);
    }

    static Diagnosis healthy(PodState pod) {
        return new Diagnosis(pod, pod.group() == PodState.Group.READY ? Standing.READY : Standing.SUCCEEDED, null,
                false);
    }

    /** The container states of a pod on such a node are out of date, so this cause precedes them. */
    private static @Nullable Cause outage(PodInfo pod, Map<String, NodeInfo> nodes) {
        NodeInfo node = nodes.get(pod.node());
        if (pod.node().isEmpty() || pod.phase() == PodInfo.Phase.ENDED || (node != null && node.ready())) {
            return null;
        }
        return node == null
                ? new Cause("NodeNotFound", "node " + pod.node() + " does not exist", 1)
                : new Cause("NodeNotReady", "node " + pod.node() + " is not ready"
                        + (pod.terminating() ? ", so the pod stays Terminating" : ""), 1);
    }
}
