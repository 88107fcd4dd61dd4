package io.myriad.apiserver.registry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;

/**
 * Applies the default values from the schema tables. A zero value is a default only for a field that is a pointer in
 * upstream's Go type. Absent structs are not created just to default their fields.
 */
public final class TableDefaults {
    /** For each built-in type, the fields that have a default or contain one. Few types have any. */
    private static final Map<ObjectType, List<Field>> DEFAULTED = new ConcurrentHashMap<>();

    private TableDefaults() {}

    /** Applies the defaults of {@code type} to {@code object}, recursively. */
    public static void apply(ObjectNode object, ObjectType type) {
        for (Field field : DEFAULTED.computeIfAbsent(type, TableDefaults::defaultedFields)) {
            JsonNode value = object.get(field.name());
            if (value == null) {
                JsonNode published = field.defaultValue();
                if (published != null && isDefaulted(field)) {
                    object.set(field.name(), published.deepCopy());
                }
            } else {
                descend(value, field.shape());
            }
        }
    }

    private static List<Field> defaultedFields(ObjectType type) {
        return type.fields().stream().filter(field -> hasDefault(field, new HashSet<>())).toList();
    }

    private static boolean hasDefault(Field field, Set<ObjectType> visited) {
        return isDefaulted(field) || containsDefault(field.shape(), visited);
    }

    private static boolean isDefaulted(Field field) {
        JsonNode published = field.defaultValue();
        return published != null && (field.pointer() || !isZero(published));
    }

    private static boolean containsDefault(Shape shape, Set<ObjectType> visited) {
        return switch (shape) {
            case Shape.Structure structure -> visited.add(structure.type())
                    && structure.type().fields().stream().anyMatch(field -> hasDefault(field, visited));
            case Shape.ListOf list -> containsDefault(list.element(), visited);
            case Shape.MapOf map -> containsDefault(map.value(), visited);
            case Shape.Scalar scalar -> false;
            case Shape.Any any -> false;
        };
    }

    private static void descend(@Nullable JsonNode value, Shape shape) {
        switch (shape) {
            case Shape.Structure structure -> {
                if (value instanceof ObjectNode object) {
                    apply(object, structure.type());
                }
            }
            case Shape.ListOf list -> {
                if (value instanceof ArrayNode array && mayHoldStructures(list.element())) {
                    array.forEach(element -> descend(element, list.element()));
                }
            }
            case Shape.MapOf map -> {
                if (value instanceof ObjectNode object && mayHoldStructures(map.value())) {
                    object.forEachEntry((key, element) -> descend(element, map.value()));
                }
            }
            case Shape.Scalar scalar -> {}
            case Shape.Any any -> {}
        }
    }

    private static boolean mayHoldStructures(Shape shape) {
        return !(shape instanceof Shape.Scalar) && !(shape instanceof Shape.Any);
    }

    private static boolean isZero(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> value.asString().isEmpty();
            case NUMBER -> value.doubleValue() == 0;
            case BOOLEAN -> !value.booleanValue();
            case OBJECT, ARRAY -> value.isEmpty();
            case NULL, MISSING -> true;
            case BINARY, POJO -> false;
        };
    }
}
