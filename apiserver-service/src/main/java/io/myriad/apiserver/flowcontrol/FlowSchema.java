package io.myriad.apiserver.flowcontrol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.model.flow.Throttle;

/**
 * A FlowSchema: matches requests to a priority level and divides them into flows.
 *
 * @param uid empty if the schema is not persisted
 * @param precedence the {@code matchingPrecedence}; the first match by precedence and name wins
 * @param level the name of the priority level
 * @param distinguisherMethod the {@code distinguisherMethod}
 * @param rules a request matches if any rule does
 * @param cpuLimit the {@link Throttle} of each of its flows
 */
record FlowSchema(String name, String uid, int precedence, String level, DistinguisherMethod distinguisherMethod,
        List<Rule> rules, Optional<Quantity> cpuLimit) {
    /** The order in which schemas are tried. */
    static final Comparator<FlowSchema> ORDER = Comparator.comparingInt(FlowSchema::precedence)
            .thenComparing(FlowSchema::name);

    private static final String ALL = "*";

    /** The flow distinguisher method. */
    enum DistinguisherMethod {
        /** All requests of the schema form a single flow. */
        ONE,
        /** One flow per user. */
        BY_USER,
        /** One flow per namespace. */
        BY_NAMESPACE
    }

    /** Matches a request if one of the subjects and one of the resource or non-resource rules match. */
    record Rule(List<Subject> subjects, List<ResourceRule> resources, List<NonResourceRule> paths) {}

    /** The subject kind, which determines how its name is matched. */
    private enum Kind {
        USER, GROUP, SERVICE_ACCOUNTS_OF_NAMESPACE
    }

    /** A user, a group, or the user name prefix of a namespace's service accounts. */
    record Subject(Kind kind, String name) {
        static Subject group(String name) {
            return new Subject(Kind.GROUP, name);
        }

        private static Subject of(JsonNode subject) {
            return switch (subject.path("kind").asString("")) {
                case "User" -> new Subject(Kind.USER, text(subject.path("user"), "name"));
                case "Group" -> group(text(subject.path("group"), "name"));
                default -> {
                    JsonNode account = subject.path("serviceAccount");
                    String namespace = "system:serviceaccount:" + text(account, "namespace") + ":";
                    String name = text(account, "name");
                    yield name.equals(ALL)
                            ? new Subject(Kind.SERVICE_ACCOUNTS_OF_NAMESPACE, namespace)
                            : new Subject(Kind.USER, namespace + name);
                }
            };
        }

        private boolean matches(User user) {
            return switch (kind) {
                case USER -> name.equals(ALL) || name.equals(user.name());
                case GROUP -> name.equals(ALL) || user.groups().contains(name);
                case SERVICE_ACCOUNTS_OF_NAMESPACE -> user.name().startsWith(name);
            };
        }
    }

    /** A rule for resource requests. */
    record ResourceRule(List<String> verbs, List<String> groups, List<String> resources, boolean clusterScope,
            List<String> namespaces) {
        private boolean matches(Attributes request) {
            return has(verbs, request.verb()) && hasResource(request) && has(groups, request.group())
                    && (request.namespace().isEmpty() ? clusterScope : has(namespaces, request.namespace()));
        }

        private boolean hasResource(Attributes request) {
            if (isAll(resources)) {
                return true;
            }
            String subresource = request.subresource();
            return resources.contains(
                    subresource.isEmpty() ? request.resource() : request.resource() + "/" + subresource);
        }
    }

    /** A rule for non-resource requests. */
    record NonResourceRule(List<String> verbs, List<String> paths) {
        private boolean matches(Attributes request) {
            return has(verbs, request.verb()) && paths.stream().anyMatch(path -> covers(path, request.path()));
        }

        /** Whether a rule matches a path. A rule also matches all subpaths, with or without a trailing {@code *}. */
        private static boolean covers(String rule, String path) {
            String root = rule.endsWith(ALL) ? rule.substring(0, rule.length() - 1) : rule;
            return rule.equals(ALL) || rule.equals(path) || path.startsWith(root.endsWith("/") ? root : root + "/");
        }
    }

    static FlowSchema of(JsonNode object) {
        JsonNode spec = object.path("spec");
        return new FlowSchema(text(object.path("metadata"), "name"), text(object.path("metadata"), "uid"),
                spec.path("matchingPrecedence").asInt(1000), text(spec.path("priorityLevelConfiguration"), "name"),
                switch (text(spec.path("distinguisherMethod"), "type")) {
                    case "ByUser" -> DistinguisherMethod.BY_USER;
                    case "ByNamespace" -> DistinguisherMethod.BY_NAMESPACE;
                    default -> DistinguisherMethod.ONE;
                }, spec.path("rules").valueStream().map(FlowSchema::rule).toList(), Throttle.limitOf(object));
    }

    private static Rule rule(JsonNode rule) {
        return new Rule(rule.path("subjects").valueStream().map(Subject::of).toList(),
                rule.path("resourceRules").valueStream()
                        .map(one -> new ResourceRule(texts(one, "verbs"), texts(one, "apiGroups"),
                                texts(one, "resources"), one.path("clusterScope").asBoolean(false),
                                texts(one, "namespaces")))
                        .toList(),
                rule.path("nonResourceRules").valueStream()
                        .map(one -> new NonResourceRule(texts(one, "verbs"), texts(one, "nonResourceURLs"))).toList());
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).asString("");
    }

    private static List<String> texts(JsonNode object, String field) {
        List<String> texts = new ArrayList<>(2);
        object.path(field).forEach(text -> texts.add(text.asString("")));
        return List.copyOf(texts);
    }

    private static boolean isAll(List<String> names) {
        return names.size() == 1 && names.getFirst().equals(ALL);
    }

    private static boolean has(List<String> names, String name) {
        return isAll(names) || names.contains(name);
    }

    boolean matches(Attributes request) {
        for (Rule rule : rules) {
            if (matches(rule, request)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(Rule rule, Attributes request) {
        boolean sent = false;
        for (int i = 0; i < rule.subjects.size() && !sent; i++) {
            sent = rule.subjects.get(i).matches(request.user());
        }
        if (!sent) {
            return false;
        }
        if (request.isResource()) {
            for (ResourceRule resources : rule.resources) {
                if (resources.matches(request)) {
                    return true;
                }
            }
            return false;
        }
        return rule.paths.stream().anyMatch(paths -> paths.matches(request));
    }

    /** Returns the names of its subjects. */
    List<String> subjects() {
        return rules.stream().flatMap(rule -> rule.subjects.stream()).map(Subject::name).distinct().toList();
    }

    /** Returns the flow distinguisher of a request. */
    String distinguisher(Attributes request) {
        return switch (distinguisherMethod) {
            case ONE -> "";
            case BY_USER -> request.user().name();
            case BY_NAMESPACE -> request.namespace();
        };
    }
}
