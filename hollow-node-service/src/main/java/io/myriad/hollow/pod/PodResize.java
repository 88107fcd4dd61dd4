package io.myriad.hollow.pod;

import java.util.List;
import java.util.stream.IntStream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.hollow.container.ContainerLife;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.ReportedStatus;

/** The in-place resize of a pod, from the change of its spec until its containers have the new resources. */
final class PodResize {
    private static final String DEFERRED = "Deferred";

    /** The reason of the condition {@link ReportedStatus#RESIZE_PENDING}, or empty. */
    private String reason = "";
    private String problem = "";
    private boolean inProgress;
    /** When the resize entered its current state. */
    private long since;

    String reason() {
        return reason;
    }

    String problem() {
        return problem;
    }

    long since() {
        return since;
    }

    /** Whether the resize waits for room on the node. */
    boolean isDeferred() { return reason.equals(DEFERRED); }

    boolean isInProgress() { return inProgress; }

    /** Returns the spec to allocate: the pod's, with the resources allocated so far unless the node accepts the new. */
    PodSpec allocate(PodWorker worker, PodSync sync) {
        PodView pod = worker.pod();
        PodSpec allocated = worker.allocated();
        NodePods node = worker.node();
        if (pod.spec().hasResourcesOf(allocated)) {
            refuse("", "", sync);
            return pod.spec();
        }
        boolean windows = node.isWindows();
        String refusal = windows
                ? "In-place pod resize is not supported on Windows"
                : node.admission(node.view(), worker).checkResize(pod.spec());
        if (refusal.isEmpty()) {
            refuse("", "", sync);
            inProgress = true;
            since = sync.now();
            node.events.normal(pod, "ResizeStarted", "Pod resize started: " + summary(pod, pod.spec(), ""));
            sync.change();
            return pod.spec();
        }
        if (refuse(windows ? "Infeasible" : DEFERRED, refusal, sync)) {
            node.events.warning(pod, "Resize" + reason,
                    "Pod resize " + reason + ": " + summary(pod, pod.spec(), problem));
        }
        return pod.spec().withResourcesOf(allocated);
    }

    /** Sets why the resize is pending. Returns whether that is news. */
    private boolean refuse(String newReason, String newProblem, PodSync sync) {
        if (newProblem.equals(problem)) {
            return false;
        }
        since = newReason.equals(reason) ? since : sync.now();
        reason = newReason;
        problem = newProblem;
        sync.change();
        return true;
    }

    /** Completes an accepted resize once all containers have their allocated resources. */
    void sync(PodWorker worker, List<ContainerLife> lives, PodSync sync) {
        List<Container> allocated = sync.spec().containers();
        if (inProgress && IntStream.range(0, Math.min(lives.size(), allocated.size())).allMatch(
                i -> !lives.get(i).isRunning()
                        || lives.get(i).spec().resources().equals(allocated.get(i).resources()))) {
            inProgress = false;
            worker.node().events.normal(sync.pod(), "ResizeCompleted",
                    "Pod resize completed: " + summary(sync.pod(), sync.spec(), ""));
            sync.change();
        }
    }

    private static ObjectNode summary(PodView pod, PodSpec spec, String error) {
        ObjectNode summary = JsonNodes.FACTORY.objectNode();
        for (Container container : spec.containers()) {
            if (container.kind() != Container.Kind.EPHEMERAL) {
                summary.withArray(container.kind().list).addObject().put("name", container.name()).set("resources",
                        container.resources());
            }
        }
        summary.put("generation", pod.generation());
        return error.isEmpty() ? summary : summary.put("error", error);
    }
}
