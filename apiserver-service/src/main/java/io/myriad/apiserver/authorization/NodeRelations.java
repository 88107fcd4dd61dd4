package io.myriad.apiserver.authorization;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.pod.PodReferences;

/**
 * Decides which objects are related to a node: its pods, the objects that they refer to, and objects that name the
 * node. Instead of a graph as in kube-apiserver, it uses the index of the watch cache on {@code spec.nodeName} to
 * find the few pods of a node.
 */
final class NodeRelations {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource CLAIMS = new GroupVersionResource("", "v1", "persistentvolumeclaims");
    private static final GroupVersionResource VOLUMES = new GroupVersionResource("", "v1", "persistentvolumes");
    /** The secret references of a CSI volume that kubelets read; the others are for the driver's controller. */
    private static final Set<String> NODE_SECRETS = Set.of("nodePublishSecretRef", "nodeStageSecretRef",
            "nodeExpandSecretRef");

    private final ObjectLookup lookup;

    NodeRelations(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    /** Whether the object's {@code spec.nodeName} is the node. */
    boolean names(String node, GroupVersionResource resource, String namespace, String name) {
        ObjectNode object = lookup.cached(resource, namespace, name);
        return object != null && object.path("spec").path("nodeName").stringValue("").equals(node);
    }

    /** Whether a pod on the node refers to the object. */
    boolean refers(String node, PodReferences.Kind kind, String namespace, String name) {
        return pods(node, namespace).stream().anyMatch(pod -> PodReferences.of(pod, kind).contains(name));
    }

    /** Whether a pod on the node uses the claim that the volume is bound to. */
    boolean mounts(String node, String volume) {
        ObjectNode object = lookup.cached(VOLUMES, "", volume);
        JsonNode claim = object == null ? null : object.path("spec").get("claimRef");
        return claim != null && refers(node, PodReferences.Kind.CLAIM, claim.path("namespace").stringValue(""),
                claim.path("name").stringValue(""));
    }

    /** Whether a pod on the node refers to the secret, or uses a volume that needs it. */
    boolean needsSecret(String node, String namespace, String name) {
        return refers(node, PodReferences.Kind.SECRET, namespace, name) || pods(node, "").stream()
                .anyMatch(pod -> PodReferences.of(pod, PodReferences.Kind.CLAIM).stream()
                        .anyMatch(claim -> needsSecret(boundTo(namespaceOf(pod), claim), namespace, name)));
    }

    private static boolean needsSecret(@Nullable ObjectNode volume, String namespace, String name) {
        if (volume == null) {
            return false;
        }
        JsonNode spec = volume.path("spec");
        String byDefault = spec.path("claimRef").path("namespace").stringValue("");
        JsonNode azure = spec.path("azureFile");
        if (azure.path("secretName").stringValue("").equals(name)
                && azure.path("secretNamespace").stringValue(byDefault).equals(namespace)) {
            return true;
        }
        for (JsonNode source : spec) {
            for (String reference : source.propertyNames()) {
                JsonNode secret = source.path(reference);
                if ((reference.equals("secretRef") || NODE_SECRETS.contains(reference))
                        && secret.path("name").stringValue("").equals(name)
                        && secret.path("namespace").stringValue(byDefault).equals(namespace)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the volume bound to a claim. Both must reference each other, since users can set any volumeName. */
    private @Nullable ObjectNode boundTo(String namespace, String claim) {
        ObjectNode object = lookup.cached(CLAIMS, namespace, claim);
        String name = object == null ? "" : object.path("spec").path("volumeName").stringValue("");
        ObjectNode volume = name.isEmpty() ? null : lookup.cached(VOLUMES, "", name);
        JsonNode bound = volume == null ? null : volume.path("spec").path("claimRef");
        return bound != null && bound.path("namespace").stringValue("").equals(namespace)
                && bound.path("name").stringValue("").equals(claim) ? volume : null;
    }

    /** Returns the node's pods except mirror pods, which a node could create to grant itself access. */
    private List<ObjectNode> pods(String node, String namespace) {
        return lookup.selectReadable(PODS, namespace, "spec.nodeName", node).stream()
                .filter(pod -> !pod.path("metadata").path("annotations").has("kubernetes.io/config.mirror")).toList();
    }

    private static String namespaceOf(ObjectNode object) {
        return object.path("metadata").path("namespace").stringValue("");
    }
}
