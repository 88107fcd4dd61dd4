package io.myriad.api.schema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The shapes that a value in source code can have, judging by the field names that led to it.
 *
 * @param shapes empty if nothing is known about the value
 */
record SchemaPosition(Set<Shape> shapes) {
    static final SchemaPosition UNKNOWN = new SchemaPosition(Set.of());
    private static final Map<String, Set<Shape>> ALL_FIELDS = allFields();

    private static Map<String, Set<Shape>> allFields() {
        Map<String, Set<Shape>> fields = new HashMap<>();
        for (ObjectType type : Schema.builtin().types()) {
            for (Field field : type.fields()) {
                fields.computeIfAbsent(field.name(), name -> new HashSet<>()).add(field.shape());
            }
        }
        return fields;
    }

    boolean isKnown() { return !shapes.isEmpty(); }

    /** Whether a value at this position can have a field or key of this name. */
    boolean allows(String name) {
        if (field(name).isKnown() || (isKnown() && shapes.stream().allMatch(SchemaPosition::isOpen))) {
            return true;
        }
        boolean mayBeAMap = !isKnown() || shapes.stream().anyMatch(SchemaPosition::isOpen);
        return mayBeAMap && (ALL_FIELDS.containsKey(name) || name.contains("/") || name.contains("."));
    }

    /** Whether it is a map, or JSON of any form. */
    private static boolean isOpen(Shape shape) {
        return shape instanceof Shape.MapOf || shape instanceof Shape.Any
                || (shape instanceof Shape.Structure(ObjectType type)
                        && (type.form() == ObjectType.Form.RAW_JSON || type.form() == ObjectType.Form.RAW_OBJECT));
    }

    /** The position of a field; unknown for the key of a map, and for a name that is not allowed. */
    SchemaPosition field(String name) {
        if (!isKnown()) {
            return new SchemaPosition(ALL_FIELDS.getOrDefault(name, Set.of()));
        }
        Set<Shape> children = new HashSet<>();
        for (Shape shape : shapes) {
            if (shape instanceof Shape.Structure(ObjectType type)) {
                Field field = switch (type.form()) {
                    case SCHEMA_OR_ARRAY, SCHEMA_OR_BOOL, SCHEMA_OR_STRING_ARRAY -> type.schema().field(name);
                    default -> type.field(name);
                };
                if (field != null) {
                    children.add(field.shape());
                }
            }
        }
        return new SchemaPosition(children);
    }

    /** The position of a list's elements or a map's values. */
    SchemaPosition element() {
        Set<Shape> elements = new HashSet<>();
        for (Shape shape : shapes) {
            if (shape instanceof Shape.ListOf list) {
                elements.add(list.element());
            } else if (shape instanceof Shape.MapOf map) {
                elements.add(map.value());
            }
        }
        return new SchemaPosition(elements);
    }
}
