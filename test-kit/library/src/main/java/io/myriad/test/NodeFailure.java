package io.myriad.test;

/** How the nodes of {@link MyriadCluster#failNodes} fail. */
public enum NodeFailure {
    /** The kubelet reports at once that the node is not ready, and neither starts nor stops pods. */
    NOT_READY,
    /** The kubelet stops sending heartbeats. The controllers notice after about 50 seconds. */
    UNREACHABLE,
    /** The kubelet reports memory pressure and evicts pods. */
    MEMORY_PRESSURE,
    /** The kubelet reports disk pressure and evicts pods. */
    DISK_PRESSURE
}
