package io.myriad.hollow.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;

/**
 * Rules from a behavior file, which give default behavior annotations to pods:
 *
 * <pre>
 * apiVersion: config.myriad.io/v1alpha1
 * kind: Behavior
 * rules:
 * - namespaces: [shop]
 *   behavior: {fail: oom, run-seconds: 60}
 * </pre>
 *
 * <p>The first rule that matches a new pod annotates it. From then on only the annotations apply, so users can see and
 * change them. Decoding is strict, since ignoring an unknown field would select other pods than the author intended.
 */
public final class BehaviorRules {
    /** The empty rule set, which annotates no pod. */
    public static final BehaviorRules NONE = new BehaviorRules(List.of(), List.of());

    public static final String API_VERSION = "config.myriad.io/v1alpha1";
    public static final String KIND = "Behavior";

    /** A rule, which selects a pod if all its conditions match. */
    private record Rule(List<Predicate<JsonNode>> conditions, ObjectNode annotations) {
        boolean selects(JsonNode pod) {
            return conditions.stream().allMatch(condition -> condition.test(pod));
        }
    }

    private final List<Rule> rules;

    private final List<String> warnings;

    private BehaviorRules(List<Rule> rules, List<String> warnings) {
        this.rules = rules;
        this.warnings = warnings;
    }

    /**
     * Parses a document of kind Behavior.
     *
     * @throws IllegalArgumentException with the path of the invalid field
     */
    public static BehaviorRules of(JsonNode document) {
        KnownFields.require(document, "", "apiVersion", "kind", "rules");
        if (!document.path("rules").isArray()) {
            throw new IllegalArgumentException("rules: must be a list");
        }
        List<Rule> rules = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        int selectsAll = -1;
        for (JsonNode rule : document.path("rules")) {
            String at = "rules[" + rules.size() + "]";
            rules.add(rule(rule, at, warnings));
            if (selectsAll >= 0) {
                warnings.add(at + ": matches no pod, because rules[" + selectsAll + "] comes first and matches all");
            } else if (rules.getLast().conditions().isEmpty()) {
                selectsAll = rules.size() - 1;
            }
        }
        return new BehaviorRules(List.copyOf(rules), List.copyOf(warnings));
    }

    /** Returns a warning, with field path and cause, for each rule or pattern that can never match a pod. */
    public List<String> warnings() {
        return warnings;
    }

    boolean isEmpty() { return rules.isEmpty(); }

    /** Returns the annotations to add to a new pod, or null if there are none. */
    @Nullable
    ObjectNode annotations(JsonNode pod) {
        for (Rule rule : rules) {
            if (rule.selects(pod)) {
                ObjectNode annotations = rule.annotations.deepCopy();
                annotations.remove(pod.path("metadata").path("annotations").propertyNames());
                return annotations.isEmpty() ? null : annotations;
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return rules.toString();
    }

    // ---- parsing

    private static Rule rule(JsonNode rule, String at, List<String> warnings) {
        KnownFields.require(rule, at, "namespaces", "labelSelector", "images", "ownerKinds", "behavior");
        List<Predicate<JsonNode>> conditions = new ArrayList<>();
        for (RuleField field : RuleField.values()) {
            if (rule.has(field.field)) {
                conditions.add(patterns(field, texts(rule, field.field, at), at + "." + field.field, warnings));
            }
        }
        if (rule.has("labelSelector")) {
            LabelSelector selector = selector(rule.path("labelSelector"), at + ".labelSelector");
            conditions.add(pod -> selector.matches(labels(pod)));
            contradictedLabel(rule.path("labelSelector")).ifPresent(key -> warnings
                    .add(at + ".labelSelector: matches no pod, because its requirements for \"" + key + "\" conflict"));
        }
        return new Rule(List.copyOf(conditions), behavior(rule.path("behavior"), at + ".behavior"));
    }

    /** Converts a rule's {@code behavior} field to annotations by prefixing its keys. */
    private static ObjectNode behavior(JsonNode behavior, String at) {
        if (!behavior.isObject()) {
            throw new IllegalArgumentException(at + ": must say what the pods do, such as {fail: oom}, or {}");
        }
        ObjectNode annotations = JsonNodes.FACTORY.objectNode();
        behavior.forEachEntry((name, value) -> {
            if (!value.isString() && !value.isNumber() && !value.isBoolean()) {
                throw new IllegalArgumentException(at + "." + name + ": must be a string, a number or a boolean");
            }
            annotations.put(BehaviorReader.PREFIX + name, value.asString());
        });
        BehaviorReader.problems(annotations).forEach((name, problem) -> {
            throw new IllegalArgumentException(at + "." + name + ": " + problem);
        });
        return annotations;
    }

    private static LabelSelector selector(JsonNode selector, String at) {
        KnownFields.require(selector, at, "matchLabels", "matchExpressions");
        LabelSelector.validate(selector, at).forEach(error -> {
            throw new IllegalArgumentException(error.field() + ": " + error.detail());
        });
        return LabelSelector.of(selector);
    }

    private static Map<String, String> labels(JsonNode pod) {
        Map<String, String> labels = new HashMap<>();
        pod.path("metadata").path("labels").forEachEntry((name, value) -> labels.put(name, value.asString("")));
        return labels;
    }

    private static Predicate<JsonNode> patterns(RuleField field, List<String> patterns, String at,
            List<String> warnings) {
        for (String pattern : patterns) {
            String problem = field.problem(pattern);
            if (!problem.isEmpty()) {
                warnings.add(at + ": \"" + pattern + "\" matches no pod: " + problem);
            }
        }
        List<Glob> globs = patterns.stream().map(field::glob).toList();
        return pod -> field.texts(pod).anyMatch(text -> globs.stream().anyMatch(glob -> glob.matches(text)));
    }

    /** Returns a label key for which the selector's requirements contradict each other, if there is one. */
    private static Optional<String> contradictedLabel(JsonNode selector) {
        Map<String, ArrayNode> byKey = new LinkedHashMap<>();
        Function<String, ArrayNode> requirements = key -> byKey.computeIfAbsent(key,
                added -> JsonNodes.FACTORY.arrayNode());
        selector.path("matchLabels").forEachEntry((key, value) -> requirements.apply(key).addObject().put("key", key)
                .put("operator", "In").putArray("values").add(value));
        selector.path("matchExpressions").forEach(one -> requirements.apply(one.path("key").asString("")).add(one));
        return byKey.keySet().stream().filter(key -> {
            LabelSelector ofKey = LabelSelector
                    .of(JsonNodes.FACTORY.objectNode().set("matchExpressions", requirements.apply(key)));
            Stream<String> named = requirements.apply(key).valueStream()
                    .flatMap(one -> one.path("values").valueStream()).map(value -> value.asString(""));
            return !ofKey.matches(Map.of())
                    && Stream.concat(named, Stream.of("any other value"))
                            .noneMatch(value -> ofKey.matches(Map.of(key, value)));
        }).findFirst();
    }

    private static List<String> texts(JsonNode rule, String field, String at) {
        JsonNode list = rule.path(field);
        if (!list.isArray() || list.isEmpty() || !list.valueStream().allMatch(JsonNode::isString)) {
            throw new IllegalArgumentException(at + "." + field + ": must be a list of texts");
        }
        return list.valueStream().map(JsonNode::asString).toList();
    }
}
