package io.myriad.hollow.pod;

/** The reason and message of a pod-level failure, which is independent of the containers' exit codes. */
record PodFailure(String reason, String message) {
    static final PodFailure DEADLINE_EXCEEDED = new PodFailure("DeadlineExceeded",
            "Pod was active on the node longer than the specified deadline");
    static final PodFailure EVICTED = new PodFailure("Evicted",
            "The node was low on resource: memory. Threshold quantity: 100Mi, available: 98Mi. ");

    /** Returns the failure of a pod that the kubelet evicts, or rejects because of node pressure. */
    static PodFailure evicted(String message) {
        return new PodFailure(EVICTED.reason, message);
    }

    /** Returns the failure of a pod that does not pass one of the scheduler's filters on its node. */
    static PodFailure predicate(String name, String problem) {
        return new PodFailure(name, "Predicate " + name + " failed: " + problem);
    }

    /** Returns the failure for an internal error of the simulated kubelet. */
    static PodFailure unexpected(String error) {
        return new PodFailure("UnexpectedError", "The simulated kubelet cannot run the pod: " + error);
    }
}
