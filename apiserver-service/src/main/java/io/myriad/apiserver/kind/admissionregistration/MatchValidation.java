package io.myriad.apiserver.kind.admissionregistration;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.Expressions;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/** Validates the match rules of webhooks and admission policies. */
final class MatchValidation {
    private static final int CONDITIONS_LIMIT = 64;
    private static final String RESERVED_SUFFIX = ".static.k8s.io";
    private static final String RESERVED = "names ending with \"" + RESERVED_SUFFIX
            + "\" are reserved for static manifest-based configurations and cannot be managed via the API";
    /**
     * Review resources are excluded from admission: rejecting them would block authentication and authorization, even
     * for the webhook itself.
     */
    private static final Set<String> REVIEWS = Set.of("selfsubjectreviews.authentication.k8s.io",
            "tokenreviews.authentication.k8s.io", "localsubjectaccessreviews.authorization.k8s.io",
            "selfsubjectaccessreviews.authorization.k8s.io", "selfsubjectrulesreviews.authorization.k8s.io",
            "subjectaccessreviews.authorization.k8s.io");

    private MatchValidation() {}

    /** Rejects names with the suffix that is reserved for static manifests. */
    static void name(Check configuration) {
        Check name = configuration.at("metadata").at("name");
        if (name.text().endsWith(RESERVED_SUFFIX) && name.has(Feature.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG)) {
            name.invalid(RESERVED);
        }
    }

    /** Warns of a name with the reserved suffix, which is valid while static manifests are disabled and in an update. */
    static List<String> nameWarnings(JsonNode configuration, Features features) {
        return configuration.path("metadata").path("name").stringValue("").endsWith(RESERVED_SUFFIX)
                && features.isEnabled(Feature.STATIC_SUFFIX_WARNING)
                        ? List.of("metadata.name: " + RESERVED)
                        : List.of();
    }

    /** Returns the review resources that a rule matches, which are excluded from admission. */
    static Set<String> reviews(JsonNode rule) {
        Set<String> named = new LinkedHashSet<>();
        for (JsonNode group : rule.path("apiGroups")) {
            for (JsonNode resource : rule.path("resources")) {
                named.add(resource.stringValue("") + "." + group.stringValue(""));
            }
        }
        named.retainAll(REVIEWS);
        return named;
    }

    /** Defaults the scope of each rule to {@code *}. */
    static void scopes(JsonNode rules) {
        for (JsonNode rule : rules) {
            if (rule instanceof ObjectNode object) {
                Defaults.optionalText(object, "scope", "*");
            }
        }
    }

    static void rule(Check rule) {
        for (String field : List.of("apiGroups", "apiVersions", "operations")) {
            Check list = rule.at(field).required();
            boolean star = list.value().valueStream().anyMatch(one -> one.stringValue("").equals("*"));
            if (star && list.size() > 1) {
                list.invalid("if '*' is present, must not specify other values");
            }
        }
        rule.at("apiVersions").items(Check::required);
        rule.at("operations").items(one -> one.oneOfAlways("*", "CONNECT", "CREATE", "DELETE", "UPDATE"));
        resources(rule.at("resources").required());
        rule.at("scope").oneOfWhenPresent("*", "Cluster", "Namespaced");
    }

    /**
     * Validates the wildcards in a rule's resources. {@code *} excludes subresources, so they may be listed with it.
     */
    private static void resources(Check resources) {
        Set<String> before = new HashSet<>();
        boolean[] wholeIsNamed = {false};
        resources.items(resource -> {
            String name = resource.text();
            int slash = name.indexOf('/');
            if (resource.required().empty()) {
                return;
            }
            if (slash < 0) {
                // As upstream, only the last entry without a subresource determines this.
                wholeIsNamed[0] = !name.equals("*");
            } else {
                for (String all : List.of(name.substring(0, slash) + "/*", "*" + name.substring(slash))) {
                    if (before.contains(all)) {
                        resource.fresh().invalid("if '" + all + "' is present, must not specify " + name);
                    }
                }
            }
            before.add(name);
        });
        if (before.contains("*/*") && resources.size() > 1) {
            resources.fresh().invalid("if '*/*' is present, must not specify other resources");
        }
        if (before.contains("*") && wholeIsNamed[0]) {
            resources.fresh().invalid("if '*' is present, must not specify other resources without subresources");
        }
    }

    /** @param scope the CEL variables available to the expressions */
    static void conditions(Check conditions, ExpressionScope scope) {
        conditions.fresh().tooMany(CONDITIONS_LIMIT);
        conditions.items(condition -> {
            condition.at("name").required().named(Names::qualifiedName);
            Expressions.check(condition.at("expression"), "", scope, ExpressionResult.CONDITION);
        });
        conditions.uniqueBy("name");
    }
}
