package io.myriad.controller.admissionpolicy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;

/** Resolves the kinds that a policy matches by name. Kinds matched by wildcards are not type-checked. */
final class MatchedKinds {
    /** Maximum number of kinds that are type-checked per rule. */
    private static final int KINDS_MAX = 10;
    private static final Comparator<GroupVersionKind> ORDER = Comparator.comparing(GroupVersionKind::group)
            .thenComparing(GroupVersionKind::version).thenComparing(GroupVersionKind::kind);

    private MatchedKinds() {}

    /**
     * Returns the sorted kinds in the policy's resource rules.
     *
     * @param kindOf maps a resource to its kind, or to null if it is unknown
     */
    static List<GroupVersionKind> of(JsonNode policy,
            Function<GroupVersionResource, @Nullable GroupVersionKind> kindOf) {
        TreeSet<GroupVersionKind> kinds = new TreeSet<>(ORDER);
        for (JsonNode rule : policy.path("matchConstraints").path("resourceRules")) {
            List<String> groups = texts(rule, "apiGroups");
            List<String> versions = texts(rule, "apiVersions");
            if (groups.stream().anyMatch(MatchedKinds::isWildcard)
                    || versions.stream().anyMatch(MatchedKinds::isWildcard)) {
                continue;
            }
            List<GroupVersionKind> ofRule = new ArrayList<>();
            for (String group : groups) {
                for (String version : versions) {
                    for (String resource : texts(rule, "resources")) {
                        GroupVersionKind kind = isWildcard(resource) || resource.contains("/")
                                ? null
                                : kindOf.apply(new GroupVersionResource(group, version, resource));
                        if (kind != null && ofRule.size() < KINDS_MAX) {
                            ofRule.add(kind);
                        }
                    }
                }
            }
            kinds.addAll(ofRule);
        }
        return List.copyOf(kinds);
    }

    private static boolean isWildcard(String name) {
        return name.contains("*");
    }

    private static List<String> texts(JsonNode rule, String field) {
        return rule.path(field).valueStream().map(text -> text.asString("")).sorted().toList();
    }
}
