package io.myriad.hollow.core;

/** Why a pod has failed as a whole, whatever its containers did. */
record PodFailure(String reason, String message) {
    static final PodFailure DEADLINE_EXCEEDED = new PodFailure("DeadlineExceeded",
            "Pod was active on the node longer than the specified deadline");
    static final PodFailure EVICTED = new PodFailure("Evicted",
            "The node was low on resource: memory. Threshold quantity: 100Mi, available: 98Mi. ");
    static final PodFailure PORTS_TAKEN = new PodFailure("NodePorts",
            "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports");

    /** The simulated kubelet has met an error of its own while it processed the pod. */
    static PodFailure unexpected(String error) {
        return new PodFailure("UnexpectedError", "The simulated kubelet cannot run the pod: " + error);
    }
}
