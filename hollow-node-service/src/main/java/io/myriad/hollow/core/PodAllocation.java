package io.myriad.hollow.core;

/** The resources allocated to a pod's containers on their node, and any deferred in-place resize. */
final class PodAllocation {
    private PodSpec spec;
    private String problem = "";
    private boolean wasDeferred;

    PodAllocation(PodSpec spec) {
        this.spec = spec;
    }

    /** Returns the spec with the allocated resources: the pod's current spec, unless a resize is deferred. */
    PodSpec spec() {
        return spec;
    }

    /** Returns why the resize is deferred, or empty. */
    String problem() {
        return problem;
    }

    /** Whether a deferred resize has completed. The API may still show the condition PodResizePending. */
    boolean hasCaughtUp() {
        return wasDeferred && problem.isEmpty();
    }

    /** Allocates a spec without checking the node's capacity. */
    void accept(PodSpec wanted) {
        spec = wanted;
    }

    /** Allocates the pod's desired resources if they fit on the node. Returns whether anything changed. */
    boolean resize(PodWorker worker) {
        PodView pod = worker.pod();
        PodEvents events = worker.node().events;
        String before = problem;
        problem = worker.node().insufficientResources(worker, pod.spec());
        if (problem.isEmpty()) {
            spec = pod.spec();
            events.normal(pod, "ResizeStarted", "Pod resize started: " + PodStatuses.resources(pod, ""));
            events.normal(pod, "ResizeCompleted", "Pod resize completed: " + PodStatuses.resources(pod, ""));
            return true;
        }
        if (problem.equals(before)) {
            return false;
        }
        wasDeferred = true;
        events.warning(pod, "ResizeDeferred", "Pod resize Deferred: " + PodStatuses.resources(pod, problem));
        return true;
    }
}
