package io.myriad.hollow.core;

/** The reason and message of a pod-level failure, which is independent of the containers' exit codes. */
record PodFailure(String reason, String message) {
    static final PodFailure DEADLINE_EXCEEDED = new PodFailure("DeadlineExceeded",
            "Pod was active on the node longer than the specified deadline");
    static final PodFailure EVICTED = new PodFailure("Evicted",
            "The node was low on resource: memory. Threshold quantity: 100Mi, available: 98Mi. ");
    static final PodFailure PORTS_TAKEN = new PodFailure("NodePorts",
            "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports");

    /** Returns the failure for an internal error of the simulated kubelet. */
    static PodFailure unexpected(String error) {
        return new PodFailure("UnexpectedError", "The simulated kubelet cannot run the pod: " + error);
    }
}
