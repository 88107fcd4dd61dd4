package io.myriad.dashboard.cluster;

/** How a pod is doing, the most urgent first. */
public enum Standing {
    /** It has crashed, cannot create a container, or has lost its readiness or its node. */
    FAILING,
    /** It waits for a node, a volume or a probe, for a reported reason or for longer than a start takes. */
    BLOCKED,
    FAILED,
    STARTING,
    TERMINATING,
    READY,
    SUCCEEDED
}
