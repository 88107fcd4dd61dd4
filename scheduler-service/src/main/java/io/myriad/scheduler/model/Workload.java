package io.myriad.scheduler.model;

/**
 * A pod's controller, of a kind whose selector is used for default topology spreading.
 *
 * @param name its name in the pod's namespace
 */
public record Workload(Kind kind, String name) {
    /** The controller kinds whose selector is used. */
    public enum Kind {
        REPLICA_SET, STATEFUL_SET, REPLICATION_CONTROLLER
    }
}
