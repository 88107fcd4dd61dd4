package io.myriad.apiserver.authorization;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;

/**
 * An RBAC policy rule and its matching logic.
 *
 * @param verbs verbs, or {@code *}
 * @param apiGroups groups, or {@code *}
 * @param resources {@code pods}, {@code pods/status}, {@code *\/scale}, or {@code *}
 * @param resourceNames names, empty for all
 * @param nonResourceUrls paths, with a trailing {@code *} for a prefix
 */
record PolicyRule(List<String> verbs, List<String> apiGroups, List<String> resources, List<String> resourceNames,
        List<String> nonResourceUrls) {
    private static final String ALL = "*";

    static List<PolicyRule> of(JsonNode rules) {
        List<PolicyRule> result = new ArrayList<>(rules.size());
        for (JsonNode rule : rules) {
            result.add(new PolicyRule(strings(rule.path("verbs")), strings(rule.path("apiGroups")),
                    strings(rule.path("resources")), strings(rule.path("resourceNames")),
                    strings(rule.path("nonResourceURLs"))));
        }
        return List.copyOf(result);
    }

    boolean allows(Authorizer.Attributes request) {
        if (!hasVerb(request.verb())) {
            return false;
        }
        return request.isResource()
                ? hasGroup(request.group()) && hasResource(request.resource(), request.subresource())
                        && (resourceNames.isEmpty() || resourceNames.contains(request.name()))
                : hasPath(request.path());
    }

    /** Returns the permissions in {@code wanted} that {@code owned} does not cover, as single-permission rules. */
    static List<PolicyRule> uncovered(List<PolicyRule> owned, List<PolicyRule> wanted) {
        return wanted.stream().flatMap(rule -> rule.breakdown().stream())
                .filter(simple -> owned.stream().noneMatch(own -> own.coversSimple(simple))).toList();
    }

    /** Compacts rules that differ only in their verbs. */
    static List<PolicyRule> compact(List<PolicyRule> rules) {
        Map<PolicyRule, Set<String>> verbs = new LinkedHashMap<>();
        for (PolicyRule rule : rules) {
            verbs.computeIfAbsent(rule.withVerbs(List.of()), any -> new LinkedHashSet<>()).addAll(rule.verbs);
        }
        return verbs.entrySet().stream().map(merged -> merged.getKey().withVerbs(List.copyOf(merged.getValue())))
                .toList();
    }

    private PolicyRule withVerbs(List<String> others) {
        return new PolicyRule(others, apiGroups, resources, resourceNames, nonResourceUrls);
    }

    /** Formats the rule for error messages, as kube-apiserver does. */
    String format() {
        List<String> parts = new ArrayList<>();
        show(parts, "APIGroups", apiGroups);
        show(parts, "Resources", resources);
        show(parts, "NonResourceURLs", nonResourceUrls);
        show(parts, "ResourceNames", resourceNames);
        show(parts, "Verbs", verbs);
        return "{" + String.join(", ", parts) + "}";
    }

    private static void show(List<String> parts, String name, List<String> values) {
        if (!values.isEmpty()) {
            parts.add(name + ":[" + String.join(" ", values.stream().map(value -> '"' + value + '"').toList()) + "]");
        }
    }

    /** Whether this rule covers {@code other}, which has a single verb, group, resource and name. */
    boolean coversSimple(PolicyRule other) {
        if (!hasVerb(other.verbs.getFirst())) {
            return false;
        }
        if (!other.nonResourceUrls.isEmpty()) {
            return hasPath(other.nonResourceUrls.getFirst());
        }
        String resource = other.resources.getFirst();
        int slash = resource.indexOf('/');
        boolean resourceCovered = slash < 0
                ? hasResource(resource, "")
                : hasResource(resource.substring(0, slash), resource.substring(slash + 1));
        return hasGroup(other.apiGroups.getFirst()) && resourceCovered && (resourceNames.isEmpty()
                || !other.resourceNames.isEmpty() && resourceNames.contains(other.resourceNames.getFirst()));
    }

    /** Breaks the rule down into one rule per combination of verb, group, resource and name. */
    List<PolicyRule> breakdown() {
        List<PolicyRule> result = new ArrayList<>();
        for (String verb : verbs) {
            for (String url : nonResourceUrls) {
                result.add(new PolicyRule(List.of(verb), List.of(), List.of(), List.of(), List.of(url)));
            }
            for (String group : apiGroups) {
                for (String resource : resources) {
                    for (String name : resourceNames.isEmpty() ? List.of("") : resourceNames) {
                        result.add(new PolicyRule(List.of(verb), List.of(group), List.of(resource),
                                name.isEmpty() ? List.of() : List.of(name), List.of()));
                    }
                }
            }
        }
        return result;
    }

    private boolean hasVerb(String verb) {
        return verbs.contains(ALL) || verbs.contains(verb);
    }

    private boolean hasGroup(String group) {
        return apiGroups.contains(ALL) || apiGroups.contains(group);
    }

    private boolean hasResource(String resource, String subresource) {
        if (resources.contains(ALL)) {
            return true;
        }
        return subresource.isEmpty()
                ? resources.contains(resource)
                : resources.contains(resource + "/" + subresource) || resources.contains("*/" + subresource);
    }

    private boolean hasPath(String path) {
        for (String url : nonResourceUrls) {
            int end = url.length();
            while (end > 0 && url.charAt(end - 1) == '*') {
                end--;
            }
            if (url.equals(path) || end < url.length() && path.regionMatches(0, url, 0, end)) {
                return true;
            }
        }
        return false;
    }

    private static List<String> strings(JsonNode array) {
        List<String> result = new ArrayList<>(array.size());
        for (JsonNode element : array) {
            result.add(element.asString());
        }
        return List.copyOf(result);
    }
}
