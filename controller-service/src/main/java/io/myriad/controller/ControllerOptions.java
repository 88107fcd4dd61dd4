package io.myriad.controller;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.version.Features;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.controller.certificates.SigningOptions;
import io.myriad.controller.nodeipam.NodeIpamOptions;
import io.myriad.controller.nodelifecycle.NodeLifecycleOptions;
import io.myriad.controller.podautoscaler.AutoscalerOptions;
import io.myriad.controller.properties.ConcurrencyProperties;

/**
 * The validated settings of the controller manager.
 *
 * @param controllers the enabled controllers, as {@code *}, {@code name} and {@code -name}
 * @param serviceAccountKey the private key that signs tokens in Secrets; null to generate none
 * @param rootAuthority the CA bundle that pods get; null for the one that the controllers trust
 * @param terminatedPodsMax the number of terminated pods to keep; 0 for all
 * @param simulatedLoadBalancers whether Services and Ingresses get simulated load balancer addresses
 * @param skipJobBackoff whether Jobs replace failed pods without a delay
 * @param mirroredEndpointsMax the maximum number of addresses mirrored into an EndpointSlice
 * @param unusedTokensKept how long an unused legacy service account token is kept
 * @param features the emulated version and its feature gates
 * @param serving the secure port; 0 disables it
 */
public record ControllerOptions(Features features, ClientConnection api, LeaderElection election,
        List<String> controllers,
        @Nullable Path serviceAccountKey, @Nullable Path rootAuthority, ConcurrencyProperties concurrency,
        NodeLifecycleOptions nodes, AutoscalerOptions autoscalers, int terminatedPodsMax,
        boolean simulatedLoadBalancers, boolean skipJobBackoff, int mirroredEndpointsMax, NodeIpamOptions nodeAddresses,
        SigningOptions signing,
        Duration unusedTokensKept, Serving serving) {}
