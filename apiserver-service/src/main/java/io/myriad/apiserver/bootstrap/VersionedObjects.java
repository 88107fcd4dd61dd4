package io.myriad.apiserver.bootstrap;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.patch.MergePatch;
import io.myriad.api.schema.History;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Features;

/** Adapts the default objects of the latest version to another version and to its feature gates. */
final class VersionedObjects {
    private static final String CONTROLLER = "system:controller:";
    private static final String SCHEDULER = "system:kube-scheduler";
    private static final String CLUSTER_ROLE = "ClusterRole//";

    /**
     * What a gate adds to the ClusterRoles.
     *
     * @param resource identifies the added rules, with {@code verb}; empty if the gate adds the role and its binding
     */
    private record Grant(String gate, String role, String resource, String verb) {
        boolean isIn(JsonNode rule) {
            return contains(rule.path("resources"), resource) && contains(rule.path("verbs"), verb);
        }

        private static boolean contains(JsonNode list, String text) {
            return list.valueStream().anyMatch(value -> value.stringValue().equals(text));
        }
    }

    private static final List<Grant> GRANTS = List.of(
            new Grant("ClusterTrustBundle", "system:cluster-trust-bundle-discovery", "", ""),
            new Grant("ClusterTrustBundle", CONTROLLER + "kube-apiserver-serving-clustertrustbundle-publisher", "", ""),
            new Grant("ClusterTrustBundle", "system:node", "clustertrustbundles", "get"),
            new Grant("DRADeviceTaints", CONTROLLER + "device-taint-eviction-controller", "", ""),
            new Grant("DRADeviceTaintRules", CONTROLLER + "device-taint-eviction-controller", "devicetaintrules",
                    "get"),
            new Grant("DRADeviceTaintRules", CONTROLLER + "device-taint-eviction-controller", "devicetaintrules/status",
                    "patch"),
            new Grant("DRADeviceTaintRules", SCHEDULER, "devicetaintrules", "get"),
            new Grant("DRAExtendedResource", SCHEDULER, "resourceclaims", "create"),
            new Grant("DRAResourceClaimGranularStatusAuthorization", CONTROLLER + "resource-claim-controller",
                    "resourceclaims/binding", "patch"),
            new Grant("DRAResourceClaimGranularStatusAuthorization", SCHEDULER, "resourceclaims/binding", "patch"),
            new Grant("PodCertificateRequest", CONTROLLER + "podcertificaterequestcleaner", "", ""),
            new Grant("PodCertificateRequest", "system:node", "podcertificaterequests", "get"),
            new Grant("StorageVersionMigrator", CONTROLLER + "storage-version-migrator-controller", "", ""));

    private VersionedObjects() {}

    /** Returns the key of an object in the history of the default roles: {@code KIND/NAMESPACE/NAME}. */
    static String key(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        return object.path("kind").stringValue() + "/" + metadata.path("namespace").stringValue("") + "/"
                + metadata.path("name").stringValue();
    }

    /** Returns the objects of a version by their {@link #key}. */
    static ObjectNode of(List<ObjectNode> latestObjects, Features features) {
        ObjectNode latest = JsonNodes.FACTORY.objectNode();
        latestObjects.forEach(object -> latest.set(key(object), object));
        ObjectNode objects = latest.deepCopy();
        for (JsonNode patch : History.patches(features.version(), "roles")) {
            objects = MergePatch.apply(objects, patch);
        }
        for (Grant grant : GRANTS) {
            Boolean enabled = features.switched().get(grant.gate);
            if (enabled != null) {
                apply(grant, enabled, objects, latest);
            }
        }
        return objects;
    }

    private static void apply(Grant grant, boolean enabled, ObjectNode objects, ObjectNode latest) {
        String role = CLUSTER_ROLE + grant.role;
        if (grant.resource.isEmpty()) {
            for (String key : List.of(role, "ClusterRoleBinding//" + grant.role)) {
                objects.remove(key);
                if (enabled) {
                    objects.set(key, latest.path(key).deepCopy());
                }
            }
        } else if (objects.path(role).path("rules") instanceof ArrayNode rules) {
            rules.removeIf(grant::isIn);
            latest.path(role).path("rules").valueStream().filter(rule -> enabled && grant.isIn(rule))
                    .forEach(rules::add);
        }
    }
}
