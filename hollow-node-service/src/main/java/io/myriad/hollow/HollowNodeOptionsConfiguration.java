package io.myriad.hollow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Features;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.files.TextFile;
import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.properties.ConnectionProperties;
import io.myriad.hollow.properties.NodeProperties;
import io.myriad.metrics.BuildInfo;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.starter.flags.PropertyConversion;
import io.myriad.starter.flags.TlsFlags;

/** Converts the configuration properties into the options of the simulated nodes. */
@Configuration(proxyBeanMethods = false)
@Import(PropertyConversion.class)
@EnableConfigurationProperties({ConnectionProperties.class, NodeProperties.class})
final class HollowNodeOptionsConfiguration {
    @Bean
    Features features(NodeProperties nodes) {
        return Features.ofFlags(nodes.emulatedVersion(), nodes.featureGates());
    }

    @Bean
    BuildInfo buildInfo(Features features) {
        return BuildInfo.read(features.version().gitVersion());
    }

    @Bean
    HollowNodeOptions hollowNodeOptions(NodeProperties nodes, ConnectionProperties connection, Features features,
            Flags flags) {
        Serving serving = new Serving(connection.getBindAddress(), connection.getSecurePort(),
                connection.getTlsCertFile(),
                connection.getTlsPrivateKeyFile(), connection.getClientCaFile(),
                TlsFlags.rules(connection.getTlsMinVersion(), connection.getTlsCipherSuites()), flags::shown,
                features);
        NodeProfile profile = new NodeProfile(nodes.nodeNamePrefix(), quantity("--cpu", nodes.cpu()).milliValue(),
                quantity("--memory", nodes.memory()).value(), nodes.pods(), nodes.nodeLeaseDurationSeconds(),
                nodes.nodeStatusUpdateFrequency().toMillis(), nodes.podStartDelay().toMillis(),
                nodes.podStopDelay().toMillis(), nodes.taint(), kubeletHost(nodes.advertiseAddress(), serving),
                serving.port(), clusterRanges(nodes.clusterCidr()), nodes.kubemark(), features);
        NodePools pools = pools(nodes);
        requireAddresses(nodes, pools, profile);
        return new HollowNodeOptions(new ClientConnection(connection.getKubeconfig(), connection.getServers()),
                nodes.separateConnections(), kubemark(nodes), pools, new Shard(nodes.shardIndex(), nodes.shardCount()),
                profile, behavior(nodes), serving);
    }

    private static @Nullable KubemarkOptions kubemark(NodeProperties nodes) {
        Path certificate = nodes.clusterSigningCertFile();
        Path key = nodes.clusterSigningKeyFile();
        FlagValues.requireBoth("--cluster-signing-cert-file", certificate, "--cluster-signing-key-file", key);
        if (certificate == null || key == null) {
            FlagValues.require(!nodes.kubemark(), "--kubemark", "requires --cluster-signing-cert-file and "
                    + "--cluster-signing-key-file, with a CA that the API server trusts for client certificates");
            return null;
        }
        FlagValues.require(nodes.kubemark(), "--cluster-signing-cert-file", "requires --kubemark");
        return new KubemarkOptions(certificate, key);
    }

    private static NodePools pools(NodeProperties nodes) {
        NodePool defaults = NodePool.ofDefault(nodes.nodes(), nodes.nodeNamePrefix());
        Path file = nodes.pools();
        try {
            return file == null
                    ? NodePools.of(defaults)
                    : NodePools.parse(file.toString(), TextFile.read(file), defaults);
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidFlagException("--pools: " + e.getMessage());
        }
    }

    /** Checks that the cluster CIDRs have a pod CIDR for every node. */
    private static void requireAddresses(NodeProperties nodes, NodePools pools, NodeProfile profile) {
        if (nodes.pools() == null) {
            int nodesMax = profile.nodesMax(profile.pods());
            if (profile.clusterRanges().isEmpty()) {
                FlagValues.requireRange("--nodes", nodes.nodes(), 0, nodesMax);
            } else if (nodes.nodes() > nodesMax) {
                throw new InvalidFlagException("--cluster-cidr has room for " + nodesMax + " nodes with "
                        + profile.pods() + " pods each, but --nodes is " + nodes.nodes() + ": use a larger range");
            }
            return;
        }
        long free = profile.nodesMax(1); // in pod CIDRs of the smallest size
        for (NodePool pool : pools.all()) {
            int pods = Integer.parseInt(pool.template().resources().getOrDefault("pods", "" + profile.pods()));
            int nodesMax = profile.nodesMax(pods);
            long size = nodesMax == 0 ? Integer.MAX_VALUE : profile.nodesMax(1) / nodesMax;
            if (pool.count() > free / size) {
                throw new InvalidFlagException("count of pool '" + pool.name() + "': the cluster CIDR has room for "
                        + free / size + " of its " + pool.count() + " nodes with " + pods
                        + " pods each; lower count or resources.pods, or use a larger --cluster-cidr");
            }
            free -= pool.count() * size;
        }
    }

    private static BehaviorFile behavior(NodeProperties nodes) {
        BehaviorFile behavior = BehaviorFile.read("--behavior", nodes.behavior());
        List<String> warnings = behavior.rules().warnings();
        if (nodes.strictBehavior() && !warnings.isEmpty()) {
            throw new InvalidFlagException("--behavior: " + nodes.behavior() + ": " + warnings.getFirst());
        }
        return behavior;
    }

    private static List<Cidr> clusterRanges(List<String> given) {
        try {
            List<Cidr> ranges = given.stream().map(Cidr::parse).toList();
            if (ranges.stream().map(Cidr::isIpv4).distinct().count() == ranges.size()) {
                return ranges;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw InvalidFlagException.expecting("--cluster-cidr", String.join(",", given),
                "a range, or one for each IP family, such as 10.244.0.0/16,fd00:10:244::/48");
    }

    /** Returns the host that nodes advertise; a wildcard address is not one. */
    private static String kubeletHost(String advertised, Serving serving) {
        boolean isAny = List.of("0.0.0.0", "::").contains(serving.address());
        return serving.port() == 0 ? "" : advertised.isEmpty() && !isAny ? serving.address() : advertised;
    }

    private static Quantity quantity(String name, String value) {
        try {
            Quantity quantity = Quantity.parse(value);
            if (quantity.signum() > 0) {
                return quantity;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw InvalidFlagException.expecting(name, value, "a quantity such as 500m or 64Gi");
    }
}
