package io.myriad.apiserver.custom;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes zero values from schemas, such as {@code description: ""}, {@code nullable: false} and {@code enum: []}.
 * Upstream does not store them, and clients that diff objects rely on that.
 */
final class EmptyFields {
    private static final List<String> FIELDS = List.of("id", "$schema", "description", "type", "format", "title",
            "pattern", "exclusiveMaximum", "exclusiveMinimum", "uniqueItems", "enum", "required", "allOf", "oneOf",
            "anyOf", "properties", "patternProperties", "definitions", "nullable", "x-kubernetes-embedded-resource",
            "x-kubernetes-int-or-string", "x-kubernetes-list-map-keys", "x-kubernetes-validations");
    private static final List<String> SCHEMAS = List.of("items", "additionalProperties", "not");
    private static final List<String> LISTS_AND_MAPS = List.of("allOf", "oneOf", "anyOf", "properties",
            "patternProperties", "definitions");

    private EmptyFields() {}

    static void removeFrom(JsonNode schema) {
        if (!(schema instanceof ObjectNode object)) {
            return;
        }
        for (String field : FIELDS) {
            JsonNode value = object.get(field);
            if (value != null && isEmpty(value)) {
                object.remove(field);
            }
        }
        SCHEMAS.forEach(field -> removeFrom(object.path(field)));
        LISTS_AND_MAPS.forEach(field -> object.path(field).forEach(EmptyFields::removeFrom));
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isContainer()
                ? value.isEmpty()
                : value.isString() ? value.stringValue().isEmpty() : value.isBoolean() && !value.booleanValue();
    }
}
