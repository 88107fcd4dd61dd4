package io.myriad.controller.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Leader election among the replicas. */
@ConfigurationProperties("myriad.controller")
public record LeaderElectionProperties(
        boolean leaderElect,
        Duration leaderElectLeaseDuration,
        Duration leaderElectRenewDeadline,
        Duration leaderElectRetryPeriod,
        String leaderElectResourceName,
        String leaderElectResourceNamespace) {}
