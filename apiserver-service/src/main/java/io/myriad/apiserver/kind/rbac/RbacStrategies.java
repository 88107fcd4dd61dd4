package io.myriad.apiserver.kind.rbac;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategies of Roles, ClusterRoles and their bindings. */
public final class RbacStrategies {
    private static final String RBAC = "rbac.authorization.k8s.io";

    private RbacStrategies() {}

    public static Strategy role(boolean cluster) {
        return DeclaredStrategy.plain().named(NameRule.PATH_SEGMENT).createsOnUpdate().rules(check -> {
            check.at("rules").items(rule -> {
                rule.at("verbs").required();
                boolean paths = !rule.at("nonResourceURLs").empty();
                if (paths && !cluster) {
                    rule.at("nonResourceURLs").invalid("namespaced rules cannot apply to non-resource URLs");
                }
                if (paths && (!rule.at("apiGroups").empty() || !rule.at("resources").empty()
                        || !rule.at("resourceNames").empty())) {
                    rule.at("nonResourceURLs").fresh()
                            .invalid("rules cannot apply to both regular resources and non-resource URLs");
                } else if (!paths) {
                    rule.at("apiGroups").required("resource rules must supply at least one api group");
                    rule.at("resources").required("resource rules must supply at least one resource");
                }
            });
            Check aggregation = check.at("aggregationRule");
            if (cluster && aggregation.present()) {
                Check selectors = aggregation.at("clusterRoleSelectors");
                selectors.required("at least one clusterRoleSelector required if aggregationRule is non-nil");
                selectors.items(selector -> {
                    int before = selector.errorCount();
                    LabelValidation.selector(selector);
                    if (selector.errorCount() > before) {
                        selector.fresh().invalid("invalid label selector");
                    }
                });
            }
        });
    }

    public static Strategy binding(boolean cluster) {
        return DeclaredStrategy.plain().named(NameRule.PATH_SEGMENT).createsOnUpdate().defaults(binding -> {
            Defaults.text(Defaults.object(binding, "roleRef"), "apiGroup", RBAC);
            for (JsonNode subject : binding.path("subjects")) {
                if (subject instanceof ObjectNode object) {
                    boolean named = Set.of("User", "Group").contains(object.path("kind").stringValue(""));
                    if (named) {
                        Defaults.text(object, "apiGroup", RBAC);
                    }
                }
            }
        }).rules(check -> {
            Check role = check.at("roleRef");
            role.at("apiGroup").oneOfAlways(RBAC);
            role.at("kind").oneOfAlways(cluster ? new String[]{"ClusterRole"} : new String[]{"ClusterRole", "Role"});
            role.at("name").required().named(Names::pathSegment);
            check.at("subjects").items(subject -> {
                Check name = subject.at("name").required();
                switch (subject.at("kind").text()) {
                    case "ServiceAccount" -> {
                        name.named(Names::dns1123Subdomain);
                        if (!subject.at("apiGroup").empty()) {
                            subject.at("apiGroup").oneOfAlways("");
                        }
                        if (cluster) {
                            subject.at("namespace").required();
                        }
                    }
                    case "User", "Group" -> subject.at("apiGroup").oneOfAlways(RBAC);
                    default -> subject.at("kind").add(FieldError.notSupported(subject.at("kind").path(),
                            subject.at("kind").text(), List.of("ServiceAccount", "User", "Group")));
                }
            });
        }).updateRules((check, old) -> check.at("roleRef").unchanged(old.path("roleRef")));
    }
}
