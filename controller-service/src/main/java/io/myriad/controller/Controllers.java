package io.myriad.controller;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.myriad.api.version.Feature;
import io.myriad.certificates.PemKeys;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.controller.admissionpolicy.PolicyStatusController;
import io.myriad.controller.bootstrap.BootstrapSigner;
import io.myriad.controller.bootstrap.TokenCleaner;
import io.myriad.controller.certificates.PodCertificateRequestCleanerController;
import io.myriad.controller.certificates.SigningRequestApprovingController;
import io.myriad.controller.certificates.SigningRequestCleanerController;
import io.myriad.controller.certificates.SigningRequestSigningController;
import io.myriad.controller.clusterrole.ClusterRoleAggregationController;
import io.myriad.controller.cronjob.CronJobController;
import io.myriad.controller.daemonset.DaemonSetController;
import io.myriad.controller.deployment.DeploymentController;
import io.myriad.controller.devicetainteviction.DeviceTaintEvictionController;
import io.myriad.controller.disruption.DisruptionController;
import io.myriad.controller.endpoints.EndpointsController;
import io.myriad.controller.endpointslice.EndpointSliceController;
import io.myriad.controller.endpointslicemirroring.EndpointSliceMirroringController;
import io.myriad.controller.ephemeralvolume.EphemeralVolumeController;
import io.myriad.controller.garbagecollector.GarbageCollector;
import io.myriad.controller.job.JobController;
import io.myriad.controller.loadbalancer.SimulatedLoadBalancers;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.GatedController;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.namespace.NamespaceController;
import io.myriad.controller.nodeipam.NodeIpamController;
import io.myriad.controller.nodelifecycle.NodeLifecycleController;
import io.myriad.controller.podautoscaler.HorizontalPodAutoscalerController;
import io.myriad.controller.podgc.PodGarbageCollector;
import io.myriad.controller.replicaset.ReplicaSetController;
import io.myriad.controller.resourceclaim.ResourceClaimController;
import io.myriad.controller.resourcequota.ResourceQuotaController;
import io.myriad.controller.rootca.RootCaCertificatePublisher;
import io.myriad.controller.rootca.TrustBundlePublisher;
import io.myriad.controller.serviceaccount.LegacyTokenCleaner;
import io.myriad.controller.serviceaccount.ServiceAccountController;
import io.myriad.controller.serviceaccount.ServiceAccountTokenController;
import io.myriad.controller.servicecidr.ServiceCidrController;
import io.myriad.controller.simulatedstorage.SimulatedProvisioner;
import io.myriad.controller.statefulset.StatefulSetController;
import io.myriad.controller.storageversionmigrator.StorageVersionMigrator;
import io.myriad.controller.tainteviction.TaintEvictionController;
import io.myriad.controller.ttl.TtlController;
import io.myriad.controller.ttlafterfinished.TtlAfterFinishedController;
import io.myriad.controller.volumeattachment.AttachDetachController;
import io.myriad.controller.volumebinder.VolumeBinderController;
import io.myriad.controller.volumeexpansion.VolumeExpanderController;
import io.myriad.controller.volumeprotection.AttributesClassProtectionController;
import io.myriad.controller.volumeprotection.ClaimProtectionController;
import io.myriad.controller.volumeprotection.VolumeProtectionController;
import io.myriad.files.TextFile;
import io.myriad.flags.InvalidFlagException;

/**
 * The table of all controllers. To add a controller, add it here, and bind its role in the command's
 * {@code bootstrap-objects.jsonl}.
 */
final class Controllers {
    static final List<ControllerDescriptor> ALL = List.of(
            new ControllerDescriptor("job-controller", "job", "system:controller:job-controller",
                    in -> new JobController(in.workers().concurrentJobSyncs(), in.options().skipJobBackoff(),
                            in.context())),
            new ControllerDescriptor("deployment-controller", "deployment", "system:controller:deployment-controller",
                    in -> new DeploymentController(in.workers().concurrentDeploymentSyncs(), in.context())),
            new ControllerDescriptor("replicaset-controller", "replicaset", "system:controller:replicaset-controller",
                    in -> new ReplicaSetController(ReplicaSetController.Variant.REPLICA_SET,
                            in.workers().concurrentReplicasetSyncs(),
                            in.context())),
            new ControllerDescriptor("replicationcontroller-controller", "replicationcontroller",
                    "system:controller:replication-controller",
                    in -> new ReplicaSetController(ReplicaSetController.Variant.REPLICATION_CONTROLLER,
                            in.workers().concurrentRcSyncs(), in.context())),
            new ControllerDescriptor("daemonset-controller", "daemonset", "system:controller:daemon-set-controller",
                    in -> new DaemonSetController(in.workers().concurrentDaemonsetSyncs(), in.context())),
            new ControllerDescriptor("statefulset-controller", "statefulset",
                    "system:controller:statefulset-controller",
                    in -> new StatefulSetController(in.workers().concurrentStatefulsetSyncs(), in.context())),
            new ControllerDescriptor("cronjob-controller", "cronjob", "system:controller:cronjob-controller",
                    in -> new CronJobController(in.workers().concurrentCronJobSyncs(), in.context())),
            new ControllerDescriptor("endpointslice-controller", "endpointslice",
                    "system:controller:endpointslice-controller",
                    in -> new EndpointSliceController(in.workers().concurrentServiceEndpointSyncs(), in.context())),
            new ControllerDescriptor("endpoints-controller", "endpoint", "system:controller:endpoint-controller",
                    in -> new EndpointsController(in.workers().concurrentEndpointSyncs(), in.context())),
            new ControllerDescriptor("namespace-controller", "namespace", "system:controller:namespace-controller",
                    in -> new NamespaceController(in.workers().concurrentNamespaceSyncs(), in.discovery(),
                            in.context())),
            new ControllerDescriptor("garbage-collector-controller", "garbagecollector",
                    "system:controller:generic-garbage-collector",
                    in -> new GarbageCollector(in.workers().concurrentGcSyncs(), in.discovery(), in.context())),
            new ControllerDescriptor("resourcequota-controller", "resourcequota",
                    "system:controller:resourcequota-controller",
                    in -> new ResourceQuotaController(in.discovery(), in.context())),
            new ControllerDescriptor("serviceaccount-controller", "serviceaccount",
                    "system:controller:service-account-controller",
                    in -> new ServiceAccountController(in.context())),
            new ControllerDescriptor("ttl-after-finished-controller", "ttl-after-finished",
                    "system:controller:ttl-after-finished-controller",
                    in -> new TtlAfterFinishedController(in.workers().concurrentTtlAfterFinishedSyncs(), in.context())),
            new ControllerDescriptor("root-ca-certificate-publisher-controller", "root-ca-cert-publisher",
                    "system:controller:root-ca-cert-publisher",
                    in -> new RootCaCertificatePublisher(in.authorities(), in.context())),
            new ControllerDescriptor("horizontal-pod-autoscaler-controller", "horizontalpodautoscaling",
                    "system:controller:horizontal-pod-autoscaler",
                    in -> new HorizontalPodAutoscalerController(in.workers().concurrentHorizontalPodAutoscalerSyncs(),
                            in.options().autoscalers(),
                            in.discovery(), in.context())),
            new ControllerDescriptor("simulated-load-balancer-controller", "simulated-load-balancer",
                    "myriad:load-balancers",
                    in -> in.options().simulatedLoadBalancers() ? new SimulatedLoadBalancers(in.context()) : null),
            new ControllerDescriptor("disruption-controller", "disruption", "system:controller:disruption-controller",
                    in -> new DisruptionController(in.workers().concurrentDisruptionSyncs(), in.discovery(),
                            in.context())),
            new ControllerDescriptor("persistentvolume-binder-controller", "persistentvolume-binder",
                    "system:controller:persistent-volume-binder", in -> new VolumeBinderController(in.context())),
            new ControllerDescriptor("simulated-volume-provisioner-controller", "simulated-volume-provisioner",
                    "system:controller:persistent-volume-binder", in -> new SimulatedProvisioner(in.context())),
            new ControllerDescriptor("persistentvolume-attach-detach-controller", "attachdetach",
                    "system:controller:attachdetach-controller", in -> new AttachDetachController(in.context())),
            new ControllerDescriptor("persistentvolume-expander-controller", "persistentvolume-expander",
                    "system:controller:expand-controller", in -> new VolumeExpanderController(in.context())),
            new ControllerDescriptor("ephemeral-volume-controller", "ephemeral-volume",
                    "system:controller:ephemeral-volume-controller",
                    in -> new EphemeralVolumeController(in.workers().concurrentEphemeralvolumeSyncs(), in.context())),
            new ControllerDescriptor("persistentvolumeclaim-protection-controller", "pvc-protection",
                    "system:controller:pvc-protection-controller", in -> new ClaimProtectionController(in.context())),
            new ControllerDescriptor("persistentvolume-protection-controller", "pv-protection",
                    "system:controller:pv-protection-controller", in -> new VolumeProtectionController(in.context())),
            new ControllerDescriptor("volumeattributesclass-protection-controller",
                    "volumeattributesclass-protection-controller",
                    "system:controller:volumeattributesclass-protection-controller",
                    in -> new AttributesClassProtectionController(in.context())),
            new ControllerDescriptor("serviceaccount-token-controller", "serviceaccount-token",
                    "system:kube-controller-manager",
                    in -> in.accountKey() == null
                            ? null
                            : new ServiceAccountTokenController(in.accountKey(), in.authorities(),
                                    in.workers().concurrentServiceaccountTokenSyncs(), in.context())),
            new ControllerDescriptor("clusterrole-aggregation-controller", "clusterrole-aggregation",
                    "system:controller:clusterrole-aggregation-controller",
                    in -> new ClusterRoleAggregationController(in.context())),
            new ControllerDescriptor("node-lifecycle-controller", "nodelifecycle", "system:controller:node-controller",
                    in -> new NodeLifecycleController(in.options().nodes(), in.context())),
            new ControllerDescriptor("taint-eviction-controller", "taint-eviction",
                    "system:controller:node-controller", in -> new TaintEvictionController(in.context())),
            new ControllerDescriptor("pod-garbage-collector-controller", "podgc",
                    "system:controller:pod-garbage-collector",
                    in -> new PodGarbageCollector(in.options().terminatedPodsMax(), in.context())),
            new ControllerDescriptor("certificatesigningrequest-signing-controller", "csrsigning",
                    "system:controller:certificate-controller",
                    in -> in.options().signing().authorities().isEmpty()
                            ? null
                            : new SigningRequestSigningController(in.options().signing(), in.context())),
            new ControllerDescriptor("certificatesigningrequest-approving-controller", "csrapproving",
                    "system:controller:certificate-controller",
                    in -> new SigningRequestApprovingController(in.context())),
            new ControllerDescriptor("certificatesigningrequest-cleaner-controller", "csrcleaner",
                    "system:controller:certificate-controller",
                    in -> new SigningRequestCleanerController(in.context())),
            new ControllerDescriptor("bootstrap-signer-controller", "bootstrapsigner",
                    "system:controller:bootstrap-signer", in -> new BootstrapSigner(in.context())).onlyByName(),
            new ControllerDescriptor("token-cleaner-controller", "tokencleaner", "system:controller:token-cleaner",
                    in -> new TokenCleaner(in.context())).onlyByName(),
            new ControllerDescriptor("endpointslice-mirroring-controller", "endpointslicemirroring",
                    "system:controller:endpointslicemirroring-controller",
                    in -> new EndpointSliceMirroringController(in.workers().mirroringConcurrentServiceEndpointSyncs(),
                            in.options().mirroredEndpointsMax(), in.context())),
            new ControllerDescriptor("ttl-controller", "ttl", "system:controller:ttl-controller",
                    in -> new TtlController(in.context())),
            new ControllerDescriptor("node-ipam-controller", "nodeipam", "system:controller:node-controller",
                    in -> in.options().nodeAddresses().clusters().isEmpty()
                            ? null
                            : new NodeIpamController(in.options().nodeAddresses(), in.context())),
            new ControllerDescriptor("service-cidr-controller", "service-cidr-controller",
                    "system:controller:service-cidrs-controller", in -> new ServiceCidrController(in.context())),
            new ControllerDescriptor("legacy-serviceaccount-token-cleaner-controller",
                    "legacy-service-account-token-cleaner", "system:controller:legacy-service-account-token-cleaner",
                    in -> new LegacyTokenCleaner(in.options().unusedTokensKept(), in.context())),
            new ControllerDescriptor("kube-apiserver-serving-clustertrustbundle-publisher-controller",
                    "kube-apiserver-serving-clustertrustbundle-publisher-controller",
                    "system:controller:kube-apiserver-serving-clustertrustbundle-publisher",
                    in -> in.authorities().isEmpty()
                            || !in.context().serves(Feature.CLUSTER_TRUST_BUNDLE, Resources.CLUSTER_TRUST_BUNDLES)
                                    ? null
                                    : new TrustBundlePublisher(in.authorities(), in.context())),
            new ControllerDescriptor("podcertificaterequest-cleaner-controller",
                    "podcertificaterequest-cleaner-controller", "system:controller:podcertificaterequestcleaner",
                    in -> in.context().serves(Feature.POD_CERTIFICATE_REQUEST, Resources.POD_CERTIFICATE_REQUESTS)
                            ? new PodCertificateRequestCleanerController(in.context())
                            : null),
            new ControllerDescriptor("resourceclaim-controller", "resource-claim-controller",
                    "system:controller:resource-claim-controller",
                    in -> new ResourceClaimController(in.workers().concurrentResourceclaimSyncs(), in.context())),
            new ControllerDescriptor("storage-version-migrator-controller", "svm",
                    "system:controller:storage-version-migrator-controller",
                    in -> in.context().serves(Feature.STORAGE_VERSION_MIGRATOR, StorageVersionMigrator.MIGRATIONS)
                            ? new StorageVersionMigrator(in.discovery(), in.context())
                            : null),
            new ControllerDescriptor("device-taint-eviction-controller", "device-taint-eviction-controller",
                    "system:controller:device-taint-eviction-controller",
                    in -> in.context().features().isEnabled(Feature.DRA_DEVICE_TAINTS)
                            ? new DeviceTaintEvictionController(in.workers().concurrentDeviceTaintEvictionSyncs(),
                                    in.context())
                            : null),
            new ControllerDescriptor("validatingadmissionpolicy-status-controller",
                    "validatingadmissionpolicy-status-controller",
                    "system:controller:validatingadmissionpolicy-status-controller",
                    in -> new PolicyStatusController(in.workers().concurrentValidatingAdmissionPolicyStatusSyncs(),
                            in.discovery(), in.context())));

    private Controllers() {}

    /**
     * Creates the enabled controllers.
     *
     * @param trusted the CA certificates that the controllers trust, in PEM format; the default root CA for pods
     */
    static List<Controller> create(ControllerOptions options, String trusted, ControllerContext context)
            throws IOException {
        Path rootAuthority = options.rootAuthority();
        ControllerDescriptor.Inputs inputs = new ControllerDescriptor.Inputs(options, context,
                new Discovery(context.client(), context.nanoTime()),
                rootAuthority == null ? trusted : TextFile.readAscii(rootAuthority), accountKey(options));
        List<Controller> controllers = new ArrayList<>();
        for (ControllerDescriptor descriptor : ALL) {
            if (descriptor.enabled(options.controllers())) {
                List<Informer<?>> requested = new ArrayList<>();
                ClusterInformers.reportingRequests(requested,
                        () -> Optional.ofNullable(descriptor.constructor().create(inputs.named(descriptor.name()))))
                        .ifPresent(controller -> controllers.add(new GatedController(controller,
                                requested.stream().map(Informer::synced).toList())));
            }
        }
        return controllers;
    }

    private static @Nullable PrivateKey accountKey(ControllerOptions options) throws IOException {
        Path file = options.serviceAccountKey();
        return file == null ? null : PemKeys.readPrivateKey(file);
    }

    /** Rejects unknown names in {@code --controllers}. */
    static void check(List<String> wanted) {
        for (String one : wanted) {
            String name = one.startsWith("-") ? one.substring(1) : one;
            if (!one.equals("*") && ALL.stream().noneMatch(descriptor -> descriptor.isCalled(name))) {
                throw InvalidFlagException.expecting("--controllers", one, "the name of a controller");
            }
        }
    }
}
