package io.myriad.controller.model;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.quota.QuotaScopes;
import io.myriad.api.tree.JsonNodes;

/** Reduces a pod's spec to what decides its quota usage and scopes, which is equal for many applications. */
final class QuotaSpecs {
    /** The fields of a pod that {@link #of} reads. */
    static final List<String> FIELDS = List.of("spec.resources", "spec.overhead", "spec.activeDeadlineSeconds",
            "spec.priorityClassName", "spec.containers.resources", "spec.initContainers.resources",
            "spec.initContainers.restartPolicy", "spec.affinity.podAffinity", "spec.affinity.podAntiAffinity");

    private QuotaSpecs() {}

    static JsonNode of(JsonNode spec) {
        ObjectNode reduced = JsonNodes.FACTORY.objectNode();
        copy(spec, reduced, "resources", "overhead", "activeDeadlineSeconds", "priorityClassName");
        ArrayNode containers = reduced.putArray("containers");
        spec.path("containers").forEach(one -> copy(one, containers.addObject(), "resources"));
        ArrayNode initContainers = reduced.putArray("initContainers");
        spec.path("initContainers").forEach(one -> copy(one, initContainers.addObject(), "resources", "restartPolicy"));
        if (QuotaScopes.crossesNamespaces(spec.path("affinity"))) {
            copy(spec.path("affinity"), reduced.putObject("affinity"), "podAffinity", "podAntiAffinity");
        }
        return reduced;
    }

    private static void copy(JsonNode from, ObjectNode to, String... fields) {
        for (String field : fields) {
            if (from.has(field)) {
                to.set(field, from.path(field));
            }
        }
    }
}
