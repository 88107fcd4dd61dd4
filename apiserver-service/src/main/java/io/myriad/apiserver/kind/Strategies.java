package io.myriad.apiserver.kind;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.api.GroupVersionKind;

/**
 * Maps each group and kind to its strategy, which all versions of the kind share. Kinds without an entry use the
 * default strategy, which separates the status if the kind has a status subresource.
 */
public final class Strategies {
    private record GroupKind(String group, String kind) {}

    private static final Strategy PLAIN = DeclaredStrategy.plain();
    private static final Strategy PLAIN_WITH_STATUS = DeclaredStrategy.withStatus();

    private final Map<GroupKind, Strategy> table = new HashMap<>();

    /** Strategies with upstream's defaults. */
    public Strategies(InstantSource clock) {
        this(clock, Duration.ofHours(1));
    }

    /**
     * @param clock for kinds whose status tells when it changed
     * @param events how long Events are kept
     */
    public Strategies(InstantSource clock, Duration events) {
        core(clock, events.toSeconds());
        workloads();
        network();
        storage(clock);
        policy();
        extensions(clock);
    }

    /**
     * The strategy of a kind.
     *
     * @param hasStatusSubresource whether the resource has one, for kinds without an entry
     */
    public Strategy of(GroupVersionKind kind, boolean hasStatusSubresource) {
        Strategy found = table.get(new GroupKind(kind.group(), kind.kind()));
        return found != null ? found : hasStatusSubresource ? PLAIN_WITH_STATUS : PLAIN;
    }

    /** Adds a strategy that lives elsewhere; before the table is used. */
    public void put(String group, String kind, Strategy strategy) {
        table.put(new GroupKind(group, kind), strategy);
    }

    private void core(InstantSource clock, long eventSeconds) {
        put("", "Pod", new PodStrategy(clock));
        put("", "Service", new ServiceStrategy(List.of("IPv4")));
        put("", "ConfigMap", CoreKinds.configMap());
        put("", "Secret", CoreKinds.secret());
        put("", "Namespace", CoreKinds.namespace());
        put("", "Node", CoreKinds.node());
        put("", "ServiceAccount", CoreKinds.serviceAccount());
        put("", "Endpoints", CoreKinds.endpoints());
        put("", "LimitRange", QuotaKinds.limitRange());
        put("", "ResourceQuota", QuotaKinds.resourceQuota());
        put("", "Event", EventKinds.core(eventSeconds));
        put("events.k8s.io", "Event", EventKinds.events(eventSeconds));
        put("", "PodTemplate", PodTemplateStrategy.create());
        put("", "ReplicationController", ReplicationControllerStrategy.create());
        put("", "PersistentVolume", VolumeKinds.volume(clock));
        put("", "PersistentVolumeClaim", VolumeKinds.claim());
    }

    private void workloads() {
        put("apps", "Deployment", new DeploymentStrategy());
        put("apps", "ReplicaSet", new ReplicaSetStrategy());
        put("apps", "DaemonSet", new DaemonSetStrategy());
        put("apps", "StatefulSet", new StatefulSetStrategy());
        put("apps", "ControllerRevision", ControllerRevisionStrategy.create());
        put("batch", "Job", BatchKinds.job());
        put("batch", "CronJob", BatchKinds.cronJob());
        put("autoscaling", "HorizontalPodAutoscaler", AutoscalerKind.create());
    }

    private void network() {
        put("discovery.k8s.io", "EndpointSlice", EndpointSliceStrategy.create());
        put("networking.k8s.io", "Ingress", IngressStrategies.ingress());
        put("networking.k8s.io", "IngressClass", IngressStrategies.ingressClass());
        put("networking.k8s.io", "NetworkPolicy", NetworkPolicyStrategy.create());
        put("networking.k8s.io", "IPAddress", IpAllocationStrategies.ipAddress());
        put("networking.k8s.io", "ServiceCIDR", IpAllocationStrategies.serviceCidr());
    }

    private void storage(InstantSource clock) {
        put("storage.k8s.io", "StorageClass", StorageKinds.storageClass());
        put("storage.k8s.io", "CSIDriver", StorageKinds.csiDriver());
        put("storage.k8s.io", "CSINode", StorageKinds.csiNode());
        put("storage.k8s.io", "CSIStorageCapacity", StorageKinds.storageCapacity());
        put("storage.k8s.io", "VolumeAttachment", StorageKinds.attachment());
        put("storage.k8s.io", "VolumeAttributesClass", StorageKinds.attributesClass());
        put("resource.k8s.io", "ResourceClaim", DeviceKinds.claim());
        put("resource.k8s.io", "ResourceClaimTemplate", DeviceKinds.claimTemplate());
        put("resource.k8s.io", "DeviceClass", DeviceKinds.deviceClass());
        put("resource.k8s.io", "ResourceSlice", DeviceKinds.slice(clock));
        put("resource.k8s.io", "DeviceTaintRule", DeviceKinds.taintRule(clock));
    }

    private void policy() {
        put("policy", "PodDisruptionBudget", PodDisruptionBudgetStrategy.create());
        put("scheduling.k8s.io", "PriorityClass", PriorityClassStrategy.create());
        put("coordination.k8s.io", "Lease", LeaseStrategy.create());
        put("node.k8s.io", "RuntimeClass", RuntimeClassStrategy.create());
        put("flowcontrol.apiserver.k8s.io", "FlowSchema", FlowControlKinds.flowSchema());
        put("flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration", FlowControlKinds.priorityLevel());
        put("rbac.authorization.k8s.io", "Role", RbacStrategies.role(false));
        put("rbac.authorization.k8s.io", "ClusterRole", RbacStrategies.role(true));
        put("rbac.authorization.k8s.io", "RoleBinding", RbacStrategies.binding(false));
        put("rbac.authorization.k8s.io", "ClusterRoleBinding", RbacStrategies.binding(true));
    }

    private void extensions(InstantSource clock) {
        String admission = "admissionregistration.k8s.io";
        put(admission, "ValidatingWebhookConfiguration", WebhookStrategies.webhooks(false));
        put(admission, "MutatingWebhookConfiguration", WebhookStrategies.webhooks(true));
        put(admission, "ValidatingAdmissionPolicy", AdmissionPolicyKinds.policy(false));
        put(admission, "MutatingAdmissionPolicy", AdmissionPolicyKinds.policy(true));
        put(admission, "ValidatingAdmissionPolicyBinding", AdmissionPolicyKinds.binding(false));
        put(admission, "MutatingAdmissionPolicyBinding", AdmissionPolicyKinds.binding(true));
        put("apiregistration.k8s.io", "APIService", ApiServiceStrategy.create(clock));
        put("certificates.k8s.io", "CertificateSigningRequest", new SigningRequestStrategy(clock));
        put("certificates.k8s.io", "ClusterTrustBundle", CertificateKinds.trustBundle());
        put("certificates.k8s.io", "PodCertificateRequest", CertificateKinds.podCertificateRequest(clock));
        put("storagemigration.k8s.io", "StorageVersionMigration", MigrationKind.create());
    }
}
