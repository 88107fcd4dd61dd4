package io.myriad.api.custom;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.tree.JsonNodes;

/** Validates lists of type {@code set} and {@code map}: elements and keys must be unique. */
public final class ListTypes {
    private ListTypes() {}

    /** Validates all lists nested in a value. */
    public static List<FieldError> check(JsonNode value, Structural schema, String path) {
        List<FieldError> errors = new ArrayList<>();
        check(value, schema, path, errors);
        return errors;
    }

    private static void check(JsonNode value, Structural schema, String path, List<FieldError> errors) {
        if (value.isObject()) {
            value.forEachEntry((name, field) -> {
                Structural below = field.isContainer() ? schema.field(name) : null;
                if (below == null || !below.hasUniqueLists()) {
                    return;
                }
                String step = schema.properties().containsKey(name)
                        ? (path.isEmpty() ? "" : ".") + name
                        : "[" + name + "]";
                check(field, below, path + step, errors);
            });
        } else if (value.isArray()) {
            switch (schema.listType()) {
                case "set" -> unique(value.valueStream().toList(), path, errors);
                case "map" -> keys(value, schema, path, errors);
                default -> {}
            }
            Structural items = schema.items();
            if (items != null && items.hasUniqueLists()) {
                for (int i = 0; i < value.size(); i++) {
                    check(value.get(i), items, path + "[" + i + "]", errors);
                }
            }
        }
    }

    private static void keys(JsonNode elements, Structural schema, String path, List<FieldError> errors) {
        List<JsonNode> keys = new ArrayList<>(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            JsonNode element = elements.get(i);
            if (!element.isObject() && !element.isNull()) {
                errors.add(FieldError.invalid(path + "[" + i + "]", element,
                        "must be an object for an array of list-type map"));
                return;
            }
            ObjectNode key = JsonNodes.FACTORY.objectNode();
            for (String name : schema.mapKeys()) {
                if (element.has(name)) {
                    key.set(name, element.path(name));
                }
            }
            keys.add(key);
        }
        unique(keys, path, errors);
    }

    /** Reports each duplicated value once. */
    private static void unique(List<JsonNode> values, String path, List<FieldError> errors) {
        Set<JsonNode> seen = new HashSet<>();
        Set<JsonNode> reported = new HashSet<>();
        for (int i = 0; i < values.size(); i++) {
            JsonNode value = values.get(i);
            if (!seen.add(value) && reported.add(value)) {
                errors.add(FieldError.duplicate(path + "[" + i + "]", value.isString() ? value.stringValue() : value));
            }
        }
    }
}
