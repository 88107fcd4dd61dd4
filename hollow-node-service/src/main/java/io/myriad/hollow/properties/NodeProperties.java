package io.myriad.hollow.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requireRange;

/** The simulated nodes and the behaviour of their pods. */
@ConfigurationProperties("myriad.hollow-nodes")
public record NodeProperties(
        List<String> emulatedVersion,
        List<String> featureGates,
        int nodes,
        String nodeNamePrefix,
        int shardIndex,
        int shardCount,
        @Nullable Path pools,
        String cpu,
        String memory,
        int pods,
        List<String> clusterCidr,
        boolean taint,
        int nodeLeaseDurationSeconds,
        Duration nodeStatusUpdateFrequency,
        Duration podStartDelay,
        Duration podStopDelay,
        @Nullable Path behavior,
        boolean strictBehavior,
        boolean separateConnections,
        boolean kubemark,
        @Nullable Path clusterSigningCertFile,
        @Nullable Path clusterSigningKeyFile,
        String advertiseAddress) {
    public NodeProperties {
        requireAtLeast("--nodes", nodes, 0);
        requireRange("--shard-count", shardCount, 1, 1_000);
        requireRange("--shard-index", shardIndex, 0, shardCount - 1);
        requireRange("--pods", pods, 1, 32_000);
        requireRange("--node-lease-duration-seconds", nodeLeaseDurationSeconds, 4, 3_600);
    }
}
