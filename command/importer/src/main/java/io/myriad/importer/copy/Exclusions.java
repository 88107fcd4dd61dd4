package io.myriad.importer.copy;

import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.model.pool.PoolOwnership;

/** Decides which objects are not copied. */
public final class Exclusions {
    static final String REGENERATED = "Events, Leases, endpoints and other objects that the copy has its own of";

    private static final Set<String> REGENERATED_GROUPS = Set.of("events.k8s.io", "coordination.k8s.io",
            "discovery.k8s.io", "flowcontrol.apiserver.k8s.io", "internal.apiserver.k8s.io", "storagemigration.k8s.io",
            "metrics.k8s.io", "custom.metrics.k8s.io", "external.metrics.k8s.io");
    private static final Set<String> REGENERATED_KINDS = Set.of("Event", "Endpoints", "ComponentStatus",
            "RangeAllocation", "IPAddress.networking.k8s.io", "ServiceCIDR.networking.k8s.io",
            "VolumeAttachment.storage.k8s.io", "CertificateSigningRequest.certificates.k8s.io",
            "PodCertificateRequest.certificates.k8s.io");
    /** They have the addresses and certificate authorities of the source's control plane. */
    private static final Set<String> CONTROL_PLANE_CONFIG_MAPS = Set.of("kube-public/cluster-info",
            "kube-system/extension-apiserver-authentication", "kube-system/kubeadm-config",
            "kube-system/kubelet-config",
            PoolOwnership.NAMESPACE + "/" + PoolOwnership.NAME);

    private Exclusions() {}

    /** Whether the objects of a kind describe the state of a control plane, rather than what its users asked for. */
    public static boolean isRegenerated(GroupVersionKind kind) {
        return isRegenerated(Key.kindName(kind));
    }

    static boolean isRegenerated(String kind) {
        return REGENERATED_GROUPS.contains(Key.groupOf(kind)) || REGENERATED_KINDS.contains(kind);
    }

    /** Returns why an object of any other kind is left out, or empty if it is copied. */
    static String reason(Key key, JsonNode object) {
        if (RemoteServers.isRegistration(object)) {
            return "webhook configurations and extension servers";
        }
        if (key.kind().equals(SecretValues.KIND)
                && object.path("type").asString("").equals("bootstrap.kubernetes.io/token")) {
            return "bootstrap tokens";
        }
        if (key.kind().equals("Stage.kwok.x-k8s.io")) {
            return "KWOK stages, which would change the imported objects";
        }
        if (Hooks.isProgram(object) && !object.path("metadata").has("resourceVersion")) {
            return "manifests of hook Jobs and test pods, which end when a release is deployed";
        }
        return isDefault(key, object) ? REGENERATED : "";
    }

    private static boolean isDefault(Key key, JsonNode object) {
        return switch (key.kind()) {
            case "APIService.apiregistration.k8s.io" -> true;
            case "Service" -> key.namespace().equals("default") && key.name().equals("kubernetes");
            case "ConfigMap" -> key.name().equals(Placeholders.ROOT_CA)
                    || CONTROL_PLANE_CONFIG_MAPS.contains(key.namespace() + "/" + key.name());
            default -> key.kind().endsWith(".rbac.authorization.k8s.io") && (key.name().startsWith("myriad:")
                    || (key.name().startsWith("system:")
                            && object.path("metadata").path("labels").has("kubernetes.io/bootstrapping")));
        };
    }
}
