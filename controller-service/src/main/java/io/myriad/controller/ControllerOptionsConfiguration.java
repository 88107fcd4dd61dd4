package io.myriad.controller;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.controller.certificates.Signer;
import io.myriad.controller.certificates.SigningOptions;
import io.myriad.controller.certificates.SigningOptions.Authority;
import io.myriad.controller.nodeipam.NodeIpamOptions;
import io.myriad.controller.nodelifecycle.NodeLifecycleOptions;
import io.myriad.controller.podautoscaler.AutoscalerOptions;
import io.myriad.controller.properties.AutoscalerProperties;
import io.myriad.controller.properties.ConcurrencyProperties;
import io.myriad.controller.properties.ConnectionProperties;
import io.myriad.controller.properties.ControllerProperties;
import io.myriad.controller.properties.LeaderElectionProperties;
import io.myriad.controller.properties.NodeIpamProperties;
import io.myriad.controller.properties.NodeLifecycleProperties;
import io.myriad.controller.properties.SigningProperties;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.metrics.BuildInfo;
import io.myriad.starter.flags.PropertyConversion;
import io.myriad.starter.flags.TlsFlags;

/** Converts the configuration properties into the options of the controllers, which do not depend on Spring. */
@Configuration(proxyBeanMethods = false)
@Import(PropertyConversion.class)
@EnableConfigurationProperties({AutoscalerProperties.class, ConcurrencyProperties.class, ConnectionProperties.class,
        ControllerProperties.class, LeaderElectionProperties.class, NodeIpamProperties.class,
        NodeLifecycleProperties.class, SigningProperties.class})
final class ControllerOptionsConfiguration {
    @Bean
    ControllerOptions controllerOptions(ControllerProperties properties, ConnectionProperties connection,
            ConcurrencyProperties concurrency, LeaderElection election, NodeLifecycleOptions nodes,
            AutoscalerOptions autoscalers, NodeIpamOptions nodeAddresses, SigningOptions signing, Features features,
            Flags flags) {

        Controllers.check(properties.controllers());
        return new ControllerOptions(features,
                new ClientConnection(connection.getKubeconfig(), connection.getServers()),
                election,
                properties.controllers(), properties.serviceAccountPrivateKeyFile(), properties.rootCaFile(),
                concurrency,
                nodes, autoscalers, properties.terminatedPodGcThreshold(), properties.simulatedLoadBalancers(),
                properties.skipJobBackoff(), properties.mirroringMaxEndpointsPerSubset(), nodeAddresses, signing,
                properties.legacyServiceAccountTokenCleanUpPeriod(),
                new Serving(connection.getBindAddress(), connection.getSecurePort(), connection.getTlsCertFile(),
                        connection.getTlsPrivateKeyFile(), connection.getClientCaFile(),
                        TlsFlags.rules(connection.getTlsMinVersion(), connection.getTlsCipherSuites()),
                        flags::shown, features));
    }

    @Bean
    Features features(ControllerProperties properties) {
        return Features.ofFlags(properties.emulatedVersion(), properties.featureGates());
    }

    @Bean
    BuildInfo buildInfo(Features features) {
        return BuildInfo.read(features.version().gitVersion());
    }

    @Bean
    LeaderElection leaderElection(LeaderElectionProperties election) {
        return new LeaderElection(election.leaderElect(), election.leaderElectResourceNamespace(),
                election.leaderElectResourceName(), election.leaderElectLeaseDuration(),
                election.leaderElectRenewDeadline(), election.leaderElectRetryPeriod());
    }

    @Bean
    NodeLifecycleOptions nodeLifecycleOptions(NodeLifecycleProperties nodes) {
        return new NodeLifecycleOptions(nodes.nodeMonitorPeriod().toMillis(), nodes.nodeMonitorGracePeriod().toMillis(),
                nodes.nodeEvictionRate(), nodes.secondaryNodeEvictionRate(), nodes.unhealthyZoneThreshold(),
                nodes.largeClusterSizeThreshold());
    }

    @Bean
    AutoscalerOptions autoscalerOptions(AutoscalerProperties autoscalers, Features features) {
        return new AutoscalerOptions(autoscalers.horizontalPodAutoscalerSyncPeriod().toMillis(),
                autoscalers.horizontalPodAutoscalerDownscaleStabilization(),
                autoscalers.horizontalPodAutoscalerTolerance(),
                autoscalers.horizontalPodAutoscalerCpuInitializationPeriod(),
                autoscalers.horizontalPodAutoscalerInitialReadinessDelay(),
                features.isEnabled(Feature.HPA_SCALE_TO_ZERO));
    }

    @Bean
    NodeIpamOptions nodeIpamOptions(NodeIpamProperties ipam) {
        return NodeIpamOptions.of(ipam.allocateNodeCidrs(), ipam.clusterCidr(), ipam.serviceClusterIpRange(),
                new NodeIpamOptions.MaskSizes(ipam.nodeCidrMaskSize(), ipam.nodeCidrMaskSizeIpv4(),
                        ipam.nodeCidrMaskSizeIpv6()));
    }

    /** There is either one authority for all signers, or one for each. */
    @Bean
    SigningOptions signingOptions(SigningProperties signing) {
        Map<Signer, Authority> authorities = new EnumMap<>(Signer.class);
        put(authorities, Signer.KUBELET_SERVING, signing.clusterSigningKubeletServingCertFile(),
                signing.clusterSigningKubeletServingKeyFile());
        put(authorities, Signer.KUBELET_CLIENT, signing.clusterSigningKubeletClientCertFile(),
                signing.clusterSigningKubeletClientKeyFile());
        put(authorities, Signer.API_CLIENT, signing.clusterSigningKubeApiserverClientCertFile(),
                signing.clusterSigningKubeApiserverClientKeyFile());
        put(authorities, Signer.LEGACY_UNKNOWN, signing.clusterSigningLegacyUnknownCertFile(),
                signing.clusterSigningLegacyUnknownKeyFile());
        if (!authorities.isEmpty()
                && (signing.clusterSigningCertFile() != null || signing.clusterSigningKeyFile() != null)) {
            throw new InvalidFlagException(
                    "--cluster-signing-cert-file and --cluster-signing-key-file cannot be combined "
                            + "with the files of a single signer");
        }
        for (Signer signer : Signer.values()) {
            put(authorities, signer, signing.clusterSigningCertFile(), signing.clusterSigningKeyFile());
        }
        return new SigningOptions(authorities, signing.clusterSigningDuration());
    }

    private static void put(Map<Signer, Authority> authorities, Signer signer, @Nullable Path certificate,
            @Nullable Path key) {
        if (certificate != null && key != null) {
            authorities.put(signer, new Authority(certificate, key));
        }
    }
}
