package io.myriad.controller.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requirePositive;

/** When nodes are unreachable, and how fast their pods are evicted. */
@ConfigurationProperties("myriad.controller")
public record NodeLifecycleProperties(
        Duration nodeMonitorPeriod,
        Duration nodeMonitorGracePeriod,
        double nodeEvictionRate,
        double secondaryNodeEvictionRate,
        double unhealthyZoneThreshold,
        int largeClusterSizeThreshold) {
    public NodeLifecycleProperties {
        requirePositive("--node-monitor-period", nodeMonitorPeriod);
        requirePositive("--node-monitor-grace-period", nodeMonitorGracePeriod);
        requireAtLeast("--large-cluster-size-threshold", largeClusterSizeThreshold, 0);
    }
}
