package io.myriad.hollow.core;

/** The resources that the containers of a pod have on their node, and the resize that waits for more. */
final class PodAllocation {
    private PodSpec spec;
    private String problem = "";
    private boolean wasDeferred;

    PodAllocation(PodSpec spec) {
        this.spec = spec;
    }

    /** The spec whose resources the containers have: the pod's, unless a resize waits. */
    PodSpec spec() {
        return spec;
    }

    /** Why the pod cannot have the resources that it wants, or empty. */
    String problem() {
        return problem;
    }

    /** Whether a resize has waited and no longer does; the API may still say that it waits. */
    boolean hasCaughtUp() {
        return wasDeferred && problem.isEmpty();
    }

    /** Takes a spec without asking whether the node has room. */
    void accept(PodSpec wanted) {
        spec = wanted;
    }

    /** Gives the containers the resources that the pod wants now, if the node has them. Returns whether anything changed. */
    boolean resize(PodWorker worker) {
        PodView pod = worker.pod();
        PodEvents events = worker.kubelet().events;
        String before = problem;
        problem = worker.kubelet().lacks(worker, pod.spec());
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
