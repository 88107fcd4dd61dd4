package io.myriad.apiserver.kind;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.admissionregistration.AdmissionPolicyStrategies;
import io.myriad.apiserver.kind.admissionregistration.WebhookStrategies;
import io.myriad.apiserver.kind.apiregistration.ApiServiceStrategy;
import io.myriad.apiserver.kind.apps.ControllerRevisionStrategy;
import io.myriad.apiserver.kind.apps.DaemonSetStrategy;
import io.myriad.apiserver.kind.apps.DeploymentStrategy;
import io.myriad.apiserver.kind.apps.ReplicaSetStrategy;
import io.myriad.apiserver.kind.apps.StatefulSetStrategy;
import io.myriad.apiserver.kind.autoscaling.AutoscalerStrategy;
import io.myriad.apiserver.kind.batch.JobStrategies;
import io.myriad.apiserver.kind.certificates.CertificateStrategies;
import io.myriad.apiserver.kind.certificates.SigningRequestStrategy;
import io.myriad.apiserver.kind.coordination.LeaseStrategy;
import io.myriad.apiserver.kind.core.CoreStrategies;
import io.myriad.apiserver.kind.core.PodTemplateStrategy;
import io.myriad.apiserver.kind.core.QuotaStrategies;
import io.myriad.apiserver.kind.core.ReplicationControllerStrategy;
import io.myriad.apiserver.kind.core.VolumeStrategies;
import io.myriad.apiserver.kind.core.pod.PodStrategy;
import io.myriad.apiserver.kind.core.service.ServiceStrategy;
import io.myriad.apiserver.kind.discovery.EndpointSliceStrategy;
import io.myriad.apiserver.kind.events.EventStrategies;
import io.myriad.apiserver.kind.flowcontrol.FlowControlStrategies;
import io.myriad.apiserver.kind.networking.IngressStrategies;
import io.myriad.apiserver.kind.networking.IpAllocationStrategies;
import io.myriad.apiserver.kind.networking.NetworkPolicyStrategy;
import io.myriad.apiserver.kind.node.RuntimeClassStrategy;
import io.myriad.apiserver.kind.policy.PodDisruptionBudgetStrategy;
import io.myriad.apiserver.kind.rbac.RbacStrategies;
import io.myriad.apiserver.kind.resource.DeviceStrategies;
import io.myriad.apiserver.kind.scheduling.PriorityClassStrategy;
import io.myriad.apiserver.kind.storage.StorageStrategies;
import io.myriad.apiserver.kind.storagemigration.StorageVersionMigrationStrategy;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;

/**
 * Maps each group and kind to its strategy, which all versions of the kind share. Kinds without an entry use the
 * default strategy, which separates the status if the kind has a status subresource.
 */
public final class Strategies {
    private record GroupKind(String group, String kind) {}

    private static final Strategy PLAIN = DeclaredStrategy.plain();
    private static final Strategy PLAIN_WITH_STATUS = DeclaredStrategy.withStatus();

    private final Features features;
    private final Map<GroupKind, Strategy> table = new HashMap<>();

    /** Creates the strategies of the latest version, with upstream's default Event TTL. */
    public Strategies(InstantSource clock) {
        this(clock, Duration.ofHours(1), Features.LATEST);
    }

    /**
     * @param clock for transition times in a status
     * @param events the time to live of Events
     */
    public Strategies(InstantSource clock, Duration events, Features features) {
        this.features = features;
        core(clock, events.toSeconds());
        workloads();
        network();
        storage(clock);
        policy();
        extensions(clock);
    }

    /**
     * Returns the strategy of a kind.
     *
     * @param hasStatusSubresource selects the default strategy for kinds without an entry
     */
    public Strategy of(GroupVersionKind kind, boolean hasStatusSubresource) {
        Strategy found = table.get(new GroupKind(kind.group(), kind.kind()));
        return found != null ? found : hasStatusSubresource ? PLAIN_WITH_STATUS : PLAIN;
    }

    /** Registers a strategy from another package. Must be called before the first lookup. */
    public void put(String group, String kind, Strategy strategy) {
        table.put(new GroupKind(group, kind),
                strategy instanceof DeclaredStrategy declared ? declared.with(features) : strategy);
    }

    private void core(InstantSource clock, long eventSeconds) {
        put("", "Pod", new PodStrategy(clock, features));
        put("", "Service", new ServiceStrategy(List.of("IPv4"), features));
        put("", "ConfigMap", CoreStrategies.configMap());
        put("", "Secret", CoreStrategies.secret());
        put("", "Namespace", CoreStrategies.namespace());
        put("", "Node", CoreStrategies.node());
        put("", "ServiceAccount", CoreStrategies.serviceAccount());
        put("", "Endpoints", CoreStrategies.endpoints());
        put("", "LimitRange", QuotaStrategies.limitRange());
        put("", "ResourceQuota", QuotaStrategies.resourceQuota(features));
        put("", "Event", EventStrategies.core(eventSeconds));
        put("events.k8s.io", "Event", EventStrategies.events(eventSeconds));
        put("", "PodTemplate", PodTemplateStrategy.create());
        put("", "ReplicationController", ReplicationControllerStrategy.create(features));
        put("", "PersistentVolume", VolumeStrategies.volume(clock));
        put("", "PersistentVolumeClaim", VolumeStrategies.claim());
    }

    private void workloads() {
        put("apps", "Deployment", new DeploymentStrategy(features));
        put("apps", "ReplicaSet", new ReplicaSetStrategy(features));
        put("apps", "DaemonSet", new DaemonSetStrategy(features));
        put("apps", "StatefulSet", new StatefulSetStrategy(features));
        put("apps", "ControllerRevision", ControllerRevisionStrategy.create());
        put("batch", "Job", JobStrategies.job());
        put("batch", "CronJob", JobStrategies.cronJob());
        put("autoscaling", "HorizontalPodAutoscaler", AutoscalerStrategy.create(features));
    }

    private void network() {
        put("discovery.k8s.io", "EndpointSlice", EndpointSliceStrategy.create());
        put("networking.k8s.io", "Ingress", IngressStrategies.ingress());
        put("networking.k8s.io", "IngressClass", IngressStrategies.ingressClass());
        put("networking.k8s.io", "NetworkPolicy", NetworkPolicyStrategy.create());
        put("networking.k8s.io", "IPAddress", IpAllocationStrategies.ipAddress());
        put("networking.k8s.io", "ServiceCIDR", IpAllocationStrategies.serviceCidr(features));
    }

    private void storage(InstantSource clock) {
        put("storage.k8s.io", "StorageClass", StorageStrategies.storageClass());
        put("storage.k8s.io", "CSIDriver", StorageStrategies.csiDriver(features));
        put("storage.k8s.io", "CSINode", StorageStrategies.csiNode(features));
        put("storage.k8s.io", "CSIStorageCapacity", StorageStrategies.storageCapacity());
        put("storage.k8s.io", "VolumeAttachment", StorageStrategies.attachment());
        put("storage.k8s.io", "VolumeAttributesClass", StorageStrategies.attributesClass());
        put("resource.k8s.io", "ResourceClaim", DeviceStrategies.claim());
        put("resource.k8s.io", "ResourceClaimTemplate", DeviceStrategies.claimTemplate());
        put("resource.k8s.io", "DeviceClass", DeviceStrategies.deviceClass(features));
        put("resource.k8s.io", "ResourceSlice", DeviceStrategies.slice(clock, features));
        put("resource.k8s.io", "DeviceTaintRule", DeviceStrategies.taintRule(clock, features));
    }

    private void policy() {
        put("policy", "PodDisruptionBudget", PodDisruptionBudgetStrategy.create());
        put("scheduling.k8s.io", "PriorityClass", PriorityClassStrategy.create());
        put("coordination.k8s.io", "Lease", LeaseStrategy.create());
        put("node.k8s.io", "RuntimeClass", RuntimeClassStrategy.create());
        put("flowcontrol.apiserver.k8s.io", "FlowSchema", FlowControlStrategies.flowSchema());
        put("flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration", FlowControlStrategies.priorityLevel());
        put("rbac.authorization.k8s.io", "Role", RbacStrategies.role(false));
        put("rbac.authorization.k8s.io", "ClusterRole", RbacStrategies.role(true));
        put("rbac.authorization.k8s.io", "RoleBinding", RbacStrategies.binding(false));
        put("rbac.authorization.k8s.io", "ClusterRoleBinding", RbacStrategies.binding(true));
    }

    private void extensions(InstantSource clock) {
        String admission = "admissionregistration.k8s.io";
        put(admission, "ValidatingWebhookConfiguration", WebhookStrategies.webhooks(false, features));
        put(admission, "MutatingWebhookConfiguration", WebhookStrategies.webhooks(true, features));
        put(admission, "ValidatingAdmissionPolicy", AdmissionPolicyStrategies.policy(false, features));
        put(admission, "MutatingAdmissionPolicy", AdmissionPolicyStrategies.policy(true, features));
        put(admission, "ValidatingAdmissionPolicyBinding", AdmissionPolicyStrategies.binding(false, features));
        put(admission, "MutatingAdmissionPolicyBinding", AdmissionPolicyStrategies.binding(true, features));
        put("apiregistration.k8s.io", "APIService", ApiServiceStrategy.create(clock));
        put("certificates.k8s.io", "CertificateSigningRequest", new SigningRequestStrategy(clock));
        put("certificates.k8s.io", "ClusterTrustBundle", CertificateStrategies.trustBundle());
        put("certificates.k8s.io", "PodCertificateRequest", CertificateStrategies.podCertificateRequest(clock));
        put("storagemigration.k8s.io", "StorageVersionMigration", StorageVersionMigrationStrategy.create());
    }
}
