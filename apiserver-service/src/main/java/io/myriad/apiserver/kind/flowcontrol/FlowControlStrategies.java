package io.myriad.apiserver.kind.flowcontrol;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;

/** The strategies of FlowSchemas and PriorityLevelConfigurations. */
public final class FlowControlStrategies {
    private static final int PRECEDENCE_LIMIT = 10_000;
    private static final int QUEUES_LIMIT = 10_000_000;
    private static final int HASH_BITS = 60;
    private static final Set<String> MANDATORY = Set.of("catch-all", "exempt");
    private static final Set<String> VERBS = Set.of("get", "list", "create", "update", "delete", "deletecollection",
            "patch", "watch", "proxy");

    private FlowControlStrategies() {}

    public static Strategy flowSchema() {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().generation().defaults(object -> {
            ObjectNode spec = Defaults.object(object, "spec");
            Defaults.positive(spec, "matchingPrecedence", 1000);
        }).rules(check -> {
            Check spec = check.at("spec");
            Check name = check.at("metadata").at("name");
            Check precedence = spec.at("matchingPrecedence");
            if (precedence.number() <= 0 || precedence.number() > PRECEDENCE_LIMIT) {
                precedence.invalid("must be a value in the range [1, 10000]");
            } else if (precedence.number() == 1 && !name.is("exempt")) {
                precedence.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
            }
            if (spec.at("distinguisherMethod").present()) {
                spec.at("distinguisherMethod").at("type").oneOfAlways("ByNamespace", "ByUser");
            }
            spec.at("priorityLevelConfiguration").at("name").required("must reference a priority level")
                    .named(Names::dns1123Subdomain);
            spec.at("rules").items(FlowControlStrategies::rule);
            if (MANDATORY.contains(name.text()) && !spec.value().equals(fixed("flowschemas", name.text()))) {
                spec.fresh().invalid("spec of '" + name.text() + "' must equal the fixed value");
            }
        }).statusRules((check, old) -> conditionTypes(check));
    }

    private static JsonNode fixed(String resource, String name) {
        return BootstrapTable.object(resource, name).path("spec");
    }

    private static void rule(Check rule) {
        rule.at("subjects").required("subjects must contain at least one value").items(FlowControlStrategies::subject);
        if (rule.at("resourceRules").empty() && rule.at("nonResourceRules").empty()) {
            rule.add(FieldError.required(rule.path(),
                    "at least one of resourceRules and nonResourceRules has to be non-empty"));
        }
        rule.at("resourceRules").items(resources -> {
            verbs(resources.at("verbs"));
            starAlone(resources.at("apiGroups").required("resource rules must supply at least one api group"));
            starAlone(resources.at("resources").required("resource rules must supply at least one resource"));
            Check namespaces = resources.at("namespaces");
            if (namespaces.empty() && !resources.at("clusterScope").isTrue()) {
                namespaces.required(
                        "resource rules that are not cluster scoped must supply at least one namespace");
            } else if (!starAlone(namespaces)) {
                namespaces.items(namespace -> namespace.matches(Names::dns1123Label));
            }
        });
        rule.at("nonResourceRules").items(paths -> {
            verbs(paths.at("verbs"));
            Check urls = paths.at("nonResourceURLs").required("nonResourceURLs must contain at least one value");
            if (!starAlone(urls)) {
                urls.items(url -> url.matches(FlowControlStrategies::path));
            }
        });
    }

    private static void subject(Check subject) {
        Check kind = subject.at("kind").oneOfAlways("Group", "ServiceAccount", "User");
        if (!kind.passed()) {
            return;
        }
        String own = Character.toLowerCase(kind.text().charAt(0)) + kind.text().substring(1);
        for (String field : List.of("user", "group", "serviceAccount")) {
            Check named = subject.at(field);
            if (!field.equals(own) && named.present()) {
                named.forbidden(field + " is forbidden when subject kind is '" + kind.text() + "'");
            }
        }
        Check account = subject.at(own);
        if (!account.present()) {
            account.required(own + " is required when subject kind is '" + kind.text() + "'");
            return;
        }
        Check name = account.at("name").required();
        if (own.equals("serviceAccount")) {
            if (!name.is("*")) {
                name.named(Names::dns1123Subdomain);
            }
            account.at("namespace").required("must specify namespace for service account").named(Names::dns1123Label);
        }
    }

    private static void verbs(Check verbs) {
        verbs.required("verbs must contain at least one value");
        if (!starAlone(verbs)) {
            for (JsonNode verb : verbs.value()) {
                if (!VERBS.contains(verb.stringValue(""))) {
                    verbs.add(FieldError.notSupported(verbs.path(), verb.stringValue(""), VERBS));
                }
            }
        }
    }

    /** Whether the list contains {@code *}. Reports an error if it then has other entries too. */
    private static boolean starAlone(Check list) {
        boolean star = list.value().valueStream().anyMatch(one -> one.stringValue("").equals("*"));
        if (star && list.size() > 1) {
            list.invalid("if '*' is present, must not specify other values");
        }
        return star;
    }

    /** Validates a non-resource URL, which may end with {@code /*}. */
    private static List<String> path(String path) {
        if (!path.startsWith("/")) {
            return List.of("must start with slash");
        }
        if (path.contains(" ") || path.contains("//")) {
            return List.of("must not contain white-space or double slash");
        }
        String before = path.endsWith("/*") ? path.substring(0, path.length() - 1) : path;
        return before.contains("*") ? List.of("wildcard can only do suffix matching") : List.of();
    }

    /** Validates flow control conditions, which only need non-empty, unique types. */
    private static void conditionTypes(Check check) {
        Check conditions = check.at("status").at("conditions");
        conditions.items(condition -> condition.at("type").required());
        conditions.unique("type", condition -> condition.path("type").stringValue(""));
    }

    public static Strategy priorityLevel() {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().generation().defaults(object -> {
            ObjectNode spec = Defaults.object(object, "spec");
            if (spec.path("limited") instanceof ObjectNode limited) {
                Defaults.number(limited, "nominalConcurrencyShares", 30);
                Defaults.number(limited, "lendablePercent", 0);
                if (limited.path("limitResponse").path("queuing") instanceof ObjectNode queuing) {
                    Defaults.positive(queuing, "handSize", 8);
                    Defaults.positive(queuing, "queues", 64);
                    Defaults.positive(queuing, "queueLengthLimit", 50);
                }
            }
            if (spec.path("exempt") instanceof ObjectNode exempt) {
                Defaults.number(exempt, "nominalConcurrencyShares", 0);
                Defaults.number(exempt, "lendablePercent", 0);
            }
        }).rules(check -> {
            Check spec = check.at("spec");
            String name = check.at("metadata").at("name").text();
            level(spec, name);
            if (MANDATORY.contains(name)) {
                ObjectNode fixed = (ObjectNode) fixed("prioritylevelconfigurations", name);
                JsonNode given = spec.value().deepCopy();
                if (name.equals("exempt") && given instanceof ObjectNode exempt) {
                    // The exempt configuration of the mandatory level may be changed.
                    exempt.set("exempt", fixed.path("exempt"));
                }
                if (!given.equals(fixed)) {
                    spec.fresh().invalid("spec of '" + name + "' must equal the fixed value");
                }
            }
        }).statusRules((check, old) -> conditionTypes(check));
    }

    private static void level(Check spec, String name) {
        Check type = spec.at("type");
        Check limited = spec.at("limited");
        Check exempt = spec.at("exempt");
        if (name.equals("exempt") != type.is("Exempt")) {
            type.fresh().invalid("must be 'Exempt' if and only if `name` is 'exempt'");
        }
        type.required().oneOf("Exempt", "Limited");
        if (settings(limited, type, "Limited")) {
            shares(limited);
            limited.at("borrowingLimitPercent").min(0);
            Check response = limited.at("limitResponse");
            response.at("type").required().oneOf("Queue", "Reject");
            if (settings(response.at("queuing"), response.at("type"), "Queue")) {
                queuing(response.at("queuing"));
            }
        }
        if (exempt.present() && !type.is("Exempt")) {
            exempt.forbidden("may only be set when the type is Exempt");
        } else {
            shares(exempt);
        }
    }

    private static void shares(Check level) {
        level.at("nominalConcurrencyShares").min(0);
        level.at("lendablePercent").range(0, 100);
    }

    /**
     * Whether the settings for a priority level type are present. They are required for that type and forbidden
     * otherwise.
     */
    private static boolean settings(Check settings, Check type, String name) {
        if (settings.present() && !type.is(name)) {
            settings.forbidden("may only be set when the type is " + name);
        } else if (!settings.present() && type.is(name)) {
            settings.required("must be set when the type is " + name);
        }
        return settings.present() && type.is(name);
    }

    private static void queuing(Check queuing) {
        long queues = queuing.at("queues").number();
        Check hand = queuing.at("handSize");
        queuing.at("queueLengthLimit").min(1);
        queuing.at("queues").range(1, QUEUES_LIMIT);
        if (hand.number() <= 0) {
            hand.invalid("must be positive");
        } else if (hand.number() > queues) {
            hand.invalid("should not be greater than queues (" + queues + ")");
        } else if (Math.ceil(Math.log(queues) / Math.log(2) * hand.number()) > HASH_BITS) {
            hand.invalid("required entropy bits of deckSize " + queues + " and handSize " + hand.number()
                    + " should not be greater than " + HASH_BITS);
        }
    }
}
