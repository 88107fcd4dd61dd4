package io.myriad.api.apply;

import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/** Finds empty lists and maps. Protobuf cannot tell them from absent ones, but field ownership can. */
public final class EmptyCollections {
    private EmptyCollections() {}

    /** Whether an object has an empty list or map at any depth. Parts that are still encoded are not examined. */
    public static boolean occurIn(JsonNode object, ObjectType type) {
        if (JsonNodes.encoded(object) != null) {
            return false;
        }
        for (Map.Entry<String, JsonNode> property : object.properties()) {
            Field field = type.field(property.getKey());
            if (field != null && occurIn(property.getValue(), field.shape())) {
                return true;
            }
        }
        return false;
    }

    private static boolean occurIn(JsonNode value, Shape shape) {
        if (!value.isContainer() || JsonNodes.encoded(value) != null) {
            return false;
        }
        return switch (shape) {
            case Shape.Structure structure -> value.isArray() ? value.isEmpty() : occurIn(value, structure.type());
            case Shape.ListOf list -> occurInCollection(value, list.element());
            case Shape.MapOf map -> occurInCollection(value, map.value());
            case Shape.Scalar scalar -> false;
            case Shape.Any any -> false;
        };
    }

    private static boolean occurInCollection(JsonNode collection, Shape element) {
        for (JsonNode value : collection) {
            if (occurIn(value, element)) {
                return true;
            }
        }
        return collection.isEmpty();
    }
}
