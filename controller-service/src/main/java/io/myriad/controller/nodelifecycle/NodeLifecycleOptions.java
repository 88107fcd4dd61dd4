package io.myriad.controller.nodelifecycle;

/**
 * The options for node health monitoring and eviction rates.
 *
 * @param monitorPeriodMillis the interval between health checks
 * @param monitorGracePeriodMillis the time without a heartbeat after which a node is unhealthy
 * @param evictionRate the number of nodes per second and zone whose pods are evicted
 * @param secondaryEvictionRate the eviction rate in a large unhealthy zone
 * @param unhealthyZoneThreshold the fraction of not-ready nodes from which a zone is unhealthy
 * @param largeClusterNodes the number of nodes above which a zone is large
 */
public record NodeLifecycleOptions(long monitorPeriodMillis, long monitorGracePeriodMillis, double evictionRate,
        double secondaryEvictionRate, double unhealthyZoneThreshold, int largeClusterNodes) {}
