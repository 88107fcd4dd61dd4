package io.myriad.controller.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requireRange;

/** Which controllers run, and the settings of those without a record of their own. */
@ConfigurationProperties("myriad.controller")
public record ControllerProperties(
        List<String> emulatedVersion,
        List<String> featureGates,
        List<String> controllers,
        int mirroringMaxEndpointsPerSubset,
        int terminatedPodGcThreshold,
        @Nullable Path serviceAccountPrivateKeyFile,
        Duration legacyServiceAccountTokenCleanUpPeriod,
        @Nullable Path rootCaFile,
        boolean simulatedLoadBalancers,
        boolean skipJobBackoff) {
    public ControllerProperties {
        requireRange("--mirroring-max-endpoints-per-subset", mirroringMaxEndpointsPerSubset, 1, 1_000);
        requireAtLeast("--terminated-pod-gc-threshold", terminatedPodGcThreshold, 0);
    }
}
