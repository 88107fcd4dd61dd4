package io.myriad.api.custom;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A structural schema: the part of a schema that describes the structure of values, without the keywords that only
 * validate. Immutable.
 *
 * @param source the original schema from the CustomResourceDefinition; must not be modified
 * @param type {@code object}, {@code array}, {@code string}, {@code integer}, {@code number}, {@code boolean}, or empty
 * @param properties the schemas of an object's fields
 * @param items the schema of an array's elements, or null
 * @param additional the schema in {@code additionalProperties}, or null
 * @param permitsAdditional whether additional properties survive pruning; validation rejects them if the definition
 *         forbids them
 * @param nullable whether null is a valid value
 * @param defaultValue the default for an absent value, or null
 * @param preservesUnknown {@code x-kubernetes-preserve-unknown-fields}
 * @param embedded {@code x-kubernetes-embedded-resource}: whether the object has {@code apiVersion}, {@code kind} and
 *         {@code metadata}
 * @param intOrString {@code x-kubernetes-int-or-string}
 * @param listType {@code x-kubernetes-list-type}: {@code atomic}, {@code set}, {@code map}, or empty
 * @param mapKeys {@code x-kubernetes-list-map-keys}
 * @param mapType {@code x-kubernetes-map-type}: {@code atomic}, {@code granular}, or empty
 * @param rules the CEL rules in {@code x-kubernetes-validations}
 * @param nested what the schemas below this one have
 */
public record Structural(JsonNode source, String type, Map<String, Structural> properties, @Nullable Structural items,
        @Nullable Structural additional, boolean permitsAdditional, boolean nullable,
        @Nullable JsonNode defaultValue, boolean preservesUnknown, boolean embedded, boolean intOrString,
        String listType, List<String> mapKeys, String mapType, List<Rule> rules,
        Nested nested) {

    /**
     * What nested schemas have, so that values without it need not be traversed.
     *
     * @param defaults a default
     * @param embedded an embedded resource
     * @param uniqueLists a list of type {@code set} or {@code map}
     */
    public record Nested(boolean defaults, boolean embedded, boolean uniqueLists) {
        private static Nested of(Collection<Structural> properties, @Nullable Structural items,
                @Nullable Structural additional) {
            List<Structural> all = Stream
                    .concat(properties.stream(), Stream.concat(Stream.ofNullable(items), Stream.ofNullable(additional)))
                    .toList();
            return new Nested(all.stream().anyMatch(one -> one.defaultValue != null || one.nested.defaults),
                    all.stream().anyMatch(Structural::hasEmbedded), all.stream().anyMatch(Structural::hasUniqueLists));
        }
    }

    /**
     * A CEL validation rule from {@code x-kubernetes-validations}.
     *
     * @param expression the expression that must be true
     * @param message the error message, or empty
     * @param messageExpression an expression that computes the error message, or empty
     * @param reason the reason of the error, such as {@code FieldValueForbidden}, or empty
     * @param fieldPath the relative path of the field to report, or empty
     * @param optionalOldSelf whether a transition rule also runs when there is no old value; null if unset
     */
    public record Rule(String expression, String message, String messageExpression, String reason, String fieldPath,
            @Nullable Boolean optionalOldSelf) {}

    /**
     * Parses a schema. Violations of the structural rules are ignored, because definitions are validated beforehand.
     */
    public static Structural of(JsonNode schema) {
        Map<String, Structural> properties = new LinkedHashMap<>();
        schema.path("properties").forEachEntry((name, property) -> properties.put(name, of(property)));
        JsonNode additional = schema.path("additionalProperties");
        JsonNode items = schema.path("items");
        JsonNode standard = schema.get("default");
        Structural ofItems = items.isObject() ? of(items) : null;
        Structural ofAdditional = additional.isObject() ? of(additional) : null;
        return new Structural(schema, schema.path("type").stringValue(""), properties, ofItems, ofAdditional,
                additional.isObject() || additional.isBoolean(), flag(schema, "nullable"),
                standard == null || standard.isNull() ? null : standard,
                flag(schema, "x-kubernetes-preserve-unknown-fields"), flag(schema, "x-kubernetes-embedded-resource"),
                flag(schema, "x-kubernetes-int-or-string"), schema.path("x-kubernetes-list-type").stringValue(""),
                strings(schema.path("x-kubernetes-list-map-keys")),
                schema.path("x-kubernetes-map-type").stringValue(""), rules(schema.path("x-kubernetes-validations")),
                Nested.of(properties.values(), ofItems, ofAdditional));
    }

    private static List<Rule> rules(JsonNode list) {
        List<Rule> rules = new ArrayList<>(list.size());
        for (JsonNode rule : list) {
            JsonNode optional = rule.get("optionalOldSelf");
            rules.add(new Rule(text(rule, "rule"), text(rule, "message"), text(rule, "messageExpression"),
                    text(rule, "reason"), text(rule, "fieldPath"),
                    optional == null || optional.isNull() ? null : optional.booleanValue(false)));
        }
        return List.copyOf(rules);
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).stringValue("");
    }

    private static boolean flag(JsonNode object, String field) {
        return object.path(field).booleanValue(false);
    }

    static List<String> strings(JsonNode list) {
        List<String> strings = new ArrayList<>(list.size());
        list.forEach(element -> strings.add(element.stringValue("")));
        return List.copyOf(strings);
    }

    /**
     * Returns this schema for the root of a resource, where {@code apiVersion}, {@code kind} and {@code metadata} are
     * implicit.
     */
    public Structural asResource() {
        return embedded
                ? this
                : new Structural(source, type, properties, items, additional, permitsAdditional, nullable,
                        defaultValue, preservesUnknown, true, intOrString, listType, mapKeys, mapType, rules, nested);
    }

    /** Returns the schema of an object's field, or null if it has none. */
    public @Nullable Structural field(String name) {
        Structural property = properties.get(name);
        return property != null ? property : additional;
    }

    /** Whether this schema or any nested one is an embedded resource. */
    boolean hasEmbedded() {
        return embedded || nested.embedded;
    }

    /** Whether this schema or any nested one is a list of type {@code set} or {@code map}. */
    boolean hasUniqueLists() {
        return listType.equals("set") || listType.equals("map") || nested.uniqueLists;
    }

    /** Whether this schema or any nested one has CEL rules. */
    public boolean hasRules() {
        return !rules.isEmpty() || properties.values().stream().anyMatch(Structural::hasRules)
                || items != null && items.hasRules() || additional != null && additional.hasRules();
    }

    /** Whether the name is {@code apiVersion}, {@code kind} or {@code metadata}. */
    public static boolean isMeta(String name) {
        return switch (name) {
            case "apiVersion", "kind", "metadata" -> true;
            default -> false;
        };
    }

    /** Whether a value is null although this schema is not nullable. */
    boolean isUnwantedNull(JsonNode value) {
        return value.isNull() && !nullable;
    }

    /** Returns the value at a path of field names, or a missing node. */
    public static JsonNode at(ObjectNode object, List<String> path) {
        JsonNode node = object;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }
}
