package io.myriad.scheduler.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Leader election among the replicas. */
@ConfigurationProperties("myriad.scheduler")
public record LeaderElectionProperties(
        boolean leaderElect,
        Duration leaderElectLeaseDuration,
        Duration leaderElectRenewDeadline,
        Duration leaderElectRetryPeriod,
        String leaderElectResourceName,
        String leaderElectResourceNamespace) {}
