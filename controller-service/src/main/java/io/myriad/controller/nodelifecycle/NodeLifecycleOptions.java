package io.myriad.controller.nodelifecycle;

/**
 * When nodes count as lost, and how fast they are emptied.
 *
 * @param monitorPeriodMillis how often nodes are looked at
 * @param monitorGracePeriodMillis after how long a silence a node counts as lost
 * @param evictionRate nodes of a zone that are emptied per second
 * @param secondaryEvictionRate the same in a large zone that is unhealthy
 * @param unhealthyZoneThreshold share of lost nodes from which a zone is unhealthy
 * @param largeClusterNodes nodes above which a zone is large
 */
public record NodeLifecycleOptions(long monitorPeriodMillis, long monitorGracePeriodMillis, double evictionRate,
        double secondaryEvictionRate, double unhealthyZoneThreshold, int largeClusterNodes) {}
