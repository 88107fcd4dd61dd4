package io.myriad.check.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/**
 * The permission for one verb on one resource. Each part can be {@code *}.
 *
 * @param resource the resource, with a slash and the subresource if it has one
 * @param namespace empty for the whole cluster
 */
public record Grant(String group, String resource, String verb, String namespace) {
    public static final String RBAC_GROUP = "rbac.authorization.k8s.io";

    /** Returns the permissions that a request needs. An apply or update that creates its object needs two. */
    public static Stream<Grant> of(ApiCall call) {
        ObjectKey object = call.object();
        String resource = object.resource() + (call.subresource().isEmpty() ? "" : "/" + call.subresource());
        return Stream.of(call.verb(), call.code() == 201 ? "create" : call.verb()).distinct()
                .map(verb -> new Grant(object.group(), resource, verb, object.namespace()));
    }

    /** Returns the permissions in the rules of a Role or ClusterRole, regardless of resource names. */
    public static List<Grant> of(JsonNode role, String namespace) {
        List<Grant> grants = new ArrayList<>();
        for (JsonNode rule : role.path("rules")) {
            for (JsonNode group : rule.path("apiGroups")) {
                for (JsonNode resource : rule.path("resources")) {
                    rule.path("verbs").forEach(verb -> grants
                            .add(new Grant(group.asString(""), resource.asString(""), verb.asString(""), namespace)));
                }
            }
        }
        return grants;
    }

    /** Returns this permission for the whole cluster. */
    public Grant everywhere() {
        return new Grant(group, resource, verb, "");
    }

    public boolean covers(Grant needed) {
        return matches(group, needed.group) && matches(resource, needed.resource) && matches(verb, needed.verb)
                && (namespace.isEmpty() || namespace.equals(needed.namespace));
    }

    private static boolean matches(String granted, String needed) {
        return granted.equals("*") || granted.equals(needed)
                || (granted.startsWith("*/") && needed.endsWith(granted.substring(1)));
    }

    /** Returns resource and group, such as {@code deployments.apps/status}. */
    public String groupResource() {
        String[] parts = resource.split("/", 2);
        return parts[0] + (group.isEmpty() ? "" : "." + group) + (parts.length == 2 ? "/" + parts[1] : "");
    }
}
