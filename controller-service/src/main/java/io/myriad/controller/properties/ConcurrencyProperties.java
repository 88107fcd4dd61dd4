package io.myriad.controller.properties;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireRange;

/** The number of workers of each controller. */
@ConfigurationProperties("myriad.controller")
public record ConcurrencyProperties(
        int concurrentDeploymentSyncs,
        int concurrentReplicasetSyncs,
        int concurrentRcSyncs,
        int concurrentDaemonsetSyncs,
        int concurrentStatefulsetSyncs,
        int concurrentServiceEndpointSyncs,
        int mirroringConcurrentServiceEndpointSyncs,
        int concurrentEndpointSyncs,
        int concurrentNamespaceSyncs,
        int concurrentGcSyncs,
        int concurrentServiceaccountTokenSyncs,
        int concurrentDisruptionSyncs,
        int concurrentJobSyncs,
        int concurrentCronJobSyncs,
        int concurrentTtlAfterFinishedSyncs,
        int concurrentResourceclaimSyncs,
        int concurrentDeviceTaintEvictionSyncs,
        int concurrentEphemeralvolumeSyncs,
        int concurrentValidatingAdmissionPolicyStatusSyncs,
        int concurrentHorizontalPodAutoscalerSyncs) {
    private static final int MAX_WORKERS = 10_000;

    public ConcurrencyProperties {
        requireRange("--concurrent-deployment-syncs", concurrentDeploymentSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-replicaset-syncs", concurrentReplicasetSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-rc-syncs", concurrentRcSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-daemonset-syncs", concurrentDaemonsetSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-statefulset-syncs", concurrentStatefulsetSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-service-endpoint-syncs", concurrentServiceEndpointSyncs, 1, MAX_WORKERS);
        requireRange("--mirroring-concurrent-service-endpoint-syncs", mirroringConcurrentServiceEndpointSyncs, 1,
                MAX_WORKERS);
        requireRange("--concurrent-endpoint-syncs", concurrentEndpointSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-namespace-syncs", concurrentNamespaceSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-gc-syncs", concurrentGcSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-serviceaccount-token-syncs", concurrentServiceaccountTokenSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-disruption-syncs", concurrentDisruptionSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-job-syncs", concurrentJobSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-cron-job-syncs", concurrentCronJobSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-ttl-after-finished-syncs", concurrentTtlAfterFinishedSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-resourceclaim-syncs", concurrentResourceclaimSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-device-taint-eviction-syncs", concurrentDeviceTaintEvictionSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-ephemeralvolume-syncs", concurrentEphemeralvolumeSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-validating-admission-policy-status-syncs",
                concurrentValidatingAdmissionPolicyStatusSyncs, 1, MAX_WORKERS);
        requireRange("--concurrent-horizontal-pod-autoscaler-syncs", concurrentHorizontalPodAutoscalerSyncs, 1,
                MAX_WORKERS);
    }
}
