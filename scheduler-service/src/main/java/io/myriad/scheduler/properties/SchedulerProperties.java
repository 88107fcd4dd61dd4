package io.myriad.scheduler.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** The scheduling profiles: a KubeSchedulerConfiguration, or the default profile under a name. */
@ConfigurationProperties("myriad.scheduler")
public record SchedulerProperties(
        List<String> emulatedVersion,
        List<String> featureGates,
        @Nullable Path config,
        String schedulerName) {}
