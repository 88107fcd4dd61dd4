package io.myriad.apiserver.admission.webhook;

import java.util.LinkedHashSet;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.admission.AdmissionPlugin;

/**
 * A rule that matches requests by operation and resource; {@code *} is a wildcard. Resources have forms such as
 * {@code pods}, {@code pods/status}, <code>pods/&#42;</code> and <code>*&#47;scale</code>.
 *
 * @param scope {@code Cluster}, {@code Namespaced} or {@code *}
 * @param objects the {@code resourceNames}; empty for all
 */
public record Rule(Set<String> operations, Set<String> groups, Set<String> versions, Set<String> resources,
        String scope,
        Set<String> objects) {
    private static final String ALL = "*";

    public static Rule of(JsonNode rule) {
        return new Rule(texts(rule.path("operations")), texts(rule.path("apiGroups")),
                texts(rule.path("apiVersions")), texts(rule.path("resources")), rule.path("scope").asString(ALL),
                texts(rule.path("resourceNames")));
    }

    private static Set<String> texts(JsonNode list) {
        Set<String> texts = new LinkedHashSet<>();
        list.forEach(one -> texts.add(one.asString("")));
        return Set.copyOf(texts);
    }

    /**
     * Whether the rule matches a request.
     *
     * @param name the object's name
     * @param namespaced whether the object is namespace-scoped; Namespaces are not
     */
    public boolean matches(AdmissionPlugin.Operation operation, GroupVersionResource resource, String subresource,
            String name, boolean namespaced) {
        return (objects.isEmpty() || objects.contains(name)) && has(operations, operation.name())
                && has(groups, resource.group())
                && has(versions, resource.version()) && names(resource.resource(), subresource) && switch (scope) {
                    case "Cluster" -> !namespaced;
                    case "Namespaced" -> namespaced;
                    default -> true;
                };
    }

    private static boolean has(Set<String> set, String value) {
        return set.contains(ALL) || set.contains(value);
    }

    private boolean names(String resource, String subresource) {
        if (resources.contains("*/*")) {
            return true;
        }
        return subresource.isEmpty()
                ? resources.contains(ALL) || resources.contains(resource)
                : resources.contains(resource + "/" + subresource) || resources.contains(resource + "/*")
                        || resources.contains("*/" + subresource);
    }
}
