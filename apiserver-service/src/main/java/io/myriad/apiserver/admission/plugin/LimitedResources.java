package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.quota.QuotaScopes;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.config.ConfigNode;

/**
 * The {@code limitedResources} of a {@code ResourceQuotaConfiguration}: resources that may only be consumed if a
 * quota covers them.
 */
record LimitedResources(List<Limit> limits) {
    static final LimitedResources NONE = new LimitedResources(List.of());

    private static final List<String> TYPES = List.of("apiserver.config.k8s.io/v1 ResourceQuotaConfiguration",
            "resourcequota.admission.k8s.io/v1beta1 Configuration",
            "resourcequota.admission.k8s.io/v1alpha1 Configuration",
            "resourcequota.admission.k8s.io/v1beta1 ResourceQuotaConfiguration",
            "resourcequota.admission.k8s.io/v1alpha1 ResourceQuotaConfiguration");

    /**
     * One limited resource.
     *
     * @param resource the group resource, such as {@code deployments.apps}
     * @param names {@code matchContains}: substrings of the limited usage names, such as {@code requests.storage}
     * @param scopes {@code matchScopes}: the scope selector requirements of the limited objects
     */
    record Limit(String resource, List<String> names, List<JsonNode> scopes) {}

    static LimitedResources of(ConfigNode document) {
        List<Limit> limits = new ArrayList<>();
        for (ConfigNode item : document.document(TYPES, "limitedResources").at("limitedResources").items()) {
            ConfigNode.Fields limit = item.fields("apiGroup", "resource", "matchContains", "matchScopes");
            String resource = limit.at("resource").requiredText();
            String group = limit.at("apiGroup").text();
            limits.add(new Limit(group.isEmpty() ? resource : resource + "." + group, limit.at("matchContains").texts(),
                    limit.at("matchScopes").items().stream().map(LimitedResources::scope).toList()));
        }
        return new LimitedResources(List.copyOf(limits));
    }

    private static JsonNode scope(ConfigNode given) {
        ConfigNode.Fields fields = given.fields("scopeName", "operator", "values");
        ObjectNode scope = JsonNodes.FACTORY.objectNode().put("scopeName", fields.at("scopeName").text())
                .put("operator", fields.at("operator").text());
        fields.at("values").texts().forEach(scope.putArray("values")::add);
        return scope;
    }

    /**
     * Returns a message if the object consumes a limited resource that no quota covers; otherwise empty.
     *
     * @param usage the object's usage by resource name
     * @param quotas the quotas that match the object
     */
    String missing(String resource, ObjectNode object, Map<String, Quantity> usage, List<ObjectNode> quotas) {
        Set<String> uncounted = new TreeSet<>();
        Set<String> unscoped = new TreeSet<>();
        for (Limit limit : limits) {
            if (limit.resource.equals(resource)) {
                usage.forEach((name, amount) -> {
                    if (amount.signum() > 0 && limit.names.stream().anyMatch(name::contains)
                            && quotas.stream().noneMatch(quota -> quota.path("status").path("hard").has(name))) {
                        uncounted.add(name);
                    }
                });
            }
            for (JsonNode scope : limit.scopes) {
                String name = scope.path("scopeName").asString("");
                if (QuotaScopes.match(selector(scope), resource, object)
                        && quotas.stream().noneMatch(quota -> hasScope(quota.path("spec"), name))) {
                    unscoped.add(name);
                }
            }
        }
        return !uncounted.isEmpty()
                ? "insufficient quota to consume: " + String.join(",", uncounted)
                : unscoped.isEmpty()
                        ? ""
                        : "insufficient quota to match these scopes: " + String.join(",", unscoped);
    }

    private static ObjectNode selector(JsonNode scope) {
        ObjectNode spec = JsonNodes.FACTORY.objectNode();
        spec.putObject("scopeSelector").putArray("matchExpressions").add(scope);
        return spec;
    }

    private static boolean hasScope(JsonNode spec, String name) {
        return spec.path("scopes").valueStream().anyMatch(scope -> scope.asString("").equals(name))
                || spec.path("scopeSelector").path("matchExpressions").valueStream()
                        .anyMatch(one -> one.path("scopeName").asString("").equals(name));
    }
}
