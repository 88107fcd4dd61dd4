package io.myriad.apiserver.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Names;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.config.ConfigFile;
import io.myriad.apiserver.config.ConfigNode;

/**
 * An audit {@code Policy} of {@code audit.k8s.io/v1}. The first rule that matches a request determines its audit
 * level. Immutable.
 */
public final class AuditPolicy {
    private static final List<String> TYPES = List.of("audit.k8s.io/v1 Policy");

    /**
     * The audit configuration for one request.
     *
     * @param omittedStages the stages that generate no events
     * @param omitsManagedFields whether objects are recorded without {@code metadata.managedFields}
     */
    record Decision(AuditLevel level, Set<AuditStage> omittedStages, boolean omitsManagedFields) {}

    private record Resources(String group, List<String> resources, List<String> names) {
        boolean match(Attributes request) {
            if (!group.equals("*") && !group.equals(request.group())) {
                return false;
            }
            return resources.isEmpty() || (names.isEmpty() || names.contains(request.name()))
                    && resources.stream().anyMatch(pattern -> matches(pattern, request));
        }

        private static boolean matches(String pattern, Attributes request) {
            String subresource = request.subresource();
            String whole = subresource.isEmpty() ? request.resource() : request.resource() + "/" + subresource;
            return pattern.equals("*") || pattern.equals(whole) || pattern.equals(request.resource() + "/*")
                    || !subresource.isEmpty() && pattern.equals("*/" + subresource);
        }
    }

    private record Rule(List<String> users, List<String> groups, List<String> verbs, List<String> namespaces,
            List<Resources> resources, List<String> paths, Decision decision) {
        boolean matches(@Nullable User user, Attributes request) {
            boolean who = (users.isEmpty() || user != null && users.contains(user.name()))
                    && (groups.isEmpty() || user != null && user.groups().stream().anyMatch(groups::contains));
            if (!who || !verbs.isEmpty() && !verbs.contains(request.verb())) {
                return false;
            }
            boolean isResource = request.isResource();
            if (!namespaces.isEmpty() || !resources.isEmpty()) {
                return isResource && (namespaces.isEmpty() || namespaces.contains(request.namespace()))
                        && (resources.isEmpty() || resources.stream().anyMatch(one -> one.match(request)));
            }
            return paths.isEmpty() || !isResource && paths.stream().anyMatch(path -> matches(path, request.path()));
        }

        private static boolean matches(String pattern, String path) {
            return pattern.endsWith("*")
                    ? path.startsWith(pattern.substring(0, pattern.length() - 1))
                    : pattern.equals(path);
        }
    }

    private final List<Rule> rules;
    private final Decision fallback;

    private AuditPolicy(List<Rule> rules, Decision fallback) {
        this.rules = List.copyOf(rules);
        this.fallback = fallback;
    }

    /**
     * Reads a policy file.
     *
     * @throws IOException if it is unreadable or invalid; the message names the file and the field
     */
    public static AuditPolicy read(Path file) throws IOException {
        return ConfigFile.read(file, AuditPolicy::of);
    }

    /** Decodes and validates a document. */
    public static AuditPolicy of(ConfigNode document) {
        ConfigNode.Fields policy = document.document(TYPES, "metadata", "rules", "omitStages", "omitManagedFields");
        Decision fallback = new Decision(AuditLevel.NONE, stages(policy.at("omitStages")),
                policy.at("omitManagedFields").flag());
        return new AuditPolicy(policy.at("rules").requiredItems().stream().map(rule -> rule(rule, fallback)).toList(),
                fallback);
    }

    private static Rule rule(ConfigNode given, Decision defaults) {
        ConfigNode.Fields rule = given.fields("level", "users", "userGroups", "verbs", "resources", "namespaces",
                "nonResourceURLs", "omitStages", "omitManagedFields");
        ConfigNode paths = rule.at("nonResourceURLs");
        for (ConfigNode item : paths.items()) {
            String path = item.text();
            int star = path.indexOf('*');
            item.require((path.equals("*") || path.startsWith("/")) && (star < 0 || star == path.length() - 1),
                    "must start with / and may end with *: " + path);
        }
        List<Resources> resources = rule.at("resources").items().stream().map(AuditPolicy::resources).toList();
        List<String> namespaces = rule.at("namespaces").texts();
        paths.require(paths.items().isEmpty() || resources.isEmpty() && namespaces.isEmpty(),
                "must not be combined with resources");
        Set<AuditStage> omitted = stages(rule.at("omitStages"));
        omitted.addAll(defaults.omittedStages);
        ConfigNode fields = rule.at("omitManagedFields");
        return new Rule(rule.at("users").texts(), rule.at("userGroups").texts(), rule.at("verbs").texts(), namespaces,
                resources, paths.texts(), new Decision(oneOf(rule.at("level"), AuditLevel.values(), AuditLevel::text),
                        omitted, fields.isSet() ? fields.flag() : defaults.omitsManagedFields));
    }

    private static Resources resources(ConfigNode given) {
        ConfigNode.Fields fields = given.fields("group", "resources", "resourceNames");
        Resources read = new Resources(fields.at("group").text(), fields.at("resources").texts(),
                fields.at("resourceNames").texts());
        fields.at("group").require(
                read.group.isEmpty() || read.group.equals("*") || Names.dns1123Subdomain(read.group).isEmpty(),
                "must be a group without a version: " + read.group);
        fields.at("resourceNames").require(read.names.isEmpty() || !read.resources.isEmpty(),
                "requires at least one resource");
        return read;
    }

    private static Set<AuditStage> stages(ConfigNode names) {
        Set<AuditStage> stages = EnumSet.noneOf(AuditStage.class);
        names.items().forEach(name -> stages.add(oneOf(name, AuditStage.values(), AuditStage::text)));
        return stages;
    }

    private static <T> T oneOf(ConfigNode given, T[] choices, Function<T, String> name) {
        return Stream.of(choices).filter(choice -> name.apply(choice).equals(given.text())).findFirst()
                .orElseThrow(() -> given.invalid("must be one of " + Stream.of(choices).map(name).toList() + ", not \""
                        + given.text() + "\""));
    }

    /** @param user the requesting user, or null if authentication failed */
    Decision decide(@Nullable User user, Attributes request) {
        for (Rule rule : rules) {
            if (rule.matches(user, request)) {
                return rule.decision;
            }
        }
        return fallback;
    }
}
