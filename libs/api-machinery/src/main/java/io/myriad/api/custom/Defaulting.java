package io.myriad.api.custom;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies the defaults of a structural schema, and removes nulls that are not allowed. */
public final class Defaulting {
    private Defaulting() {}

    /** Applies defaults in place, top-down, so that a defaulted value gets its nested defaults too. */
    public static void apply(JsonNode value, @Nullable Structural schema) {
        if (schema == null || !schema.nested().defaults()) {
            return;
        }
        if (value instanceof ObjectNode object) {
            for (Map.Entry<String, Structural> property : schema.properties().entrySet()) {
                JsonNode standard = property.getValue().defaultValue();
                JsonNode present = standard == null ? null : object.get(property.getKey());
                if (standard != null && (present == null || property.getValue().isUnwantedNull(present))) {
                    object.set(property.getKey(), standard.deepCopy());
                }
            }
            object.forEachEntry((name, field) -> {
                Structural property = schema.properties().get(name);
                Structural below = property != null ? property : schema.additional();
                if (below != null) {
                    apply(property != null ? field : replaced(object, name, below), below);
                }
            });
        } else if (value instanceof ArrayNode array && schema.items() != null) {
            for (int i = 0; i < array.size(); i++) {
                JsonNode standard = schema.items().defaultValue();
                if (standard != null && schema.items().isUnwantedNull(array.get(i))) {
                    array.set(i, standard.deepCopy());
                }
                apply(array.get(i), schema.items());
            }
        }
    }

    private static JsonNode replaced(ObjectNode object, String name, Structural schema) {
        JsonNode standard = schema.defaultValue();
        if (standard != null && schema.isUnwantedNull(object.path(name))) {
            object.set(name, standard.deepCopy());
        }
        return object.path(name);
    }

    /** Removes null fields that are not nullable and have no default. */
    public static void removeNulls(JsonNode value, @Nullable Structural schema) {
        removeNulls(value, schema, true);
    }

    /** Like {@link #removeNulls}, but only for fields without a type, whose nulls validation would not reject. */
    static void removeUntypedNulls(JsonNode value, @Nullable Structural schema) {
        removeNulls(value, schema, false);
    }

    private static void removeNulls(JsonNode value, @Nullable Structural schema, boolean typed) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            object.properties().removeIf(property -> {
                JsonNode field = property.getValue();
                Structural below = field.isNull() || field.isContainer() ? schema.field(property.getKey()) : null;
                removeNulls(field, below, typed);
                return below != null && below.isUnwantedNull(field) && below.defaultValue() == null
                        && (typed || (below.type().isEmpty() && !below.intOrString()));
            });
        } else if (value instanceof ArrayNode array) {
            array.forEach(element -> removeNulls(element, schema.items(), typed));
        }
    }
}
