package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.oneOf;
import static io.myriad.flags.FlagValues.require;

/** The served APIs, the ranges of Services, and the verbosity of the request log. */
@ConfigurationProperties("myriad.apiserver")
public record ApiProperties(
        Duration eventTtl,
        List<String> emulatedVersion,
        List<String> featureGates,
        List<String> runtimeConfig,
        String serviceClusterIpRange,
        String serviceNodePortRange,
        String endpointReconcilerType,
        int v,
        @Nullable Path bootstrapObjects,
        boolean isolated) {
    public ApiProperties {
        require(!eventTtl.isZero(), "--event-ttl", "must be positive");
        endpointReconcilerType = oneOf("--endpoint-reconciler-type", endpointReconcilerType, "lease", "none");
    }
}
