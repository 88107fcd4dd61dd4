package io.myriad.hollow.model;

import java.util.Set;

import tools.jackson.databind.JsonNode;

/** Rejects unknown fields in a configuration document. */
public final class KnownFields {
    private KnownFields() {}

    /**
     * Checks that an object has only known fields.
     *
     * @param at the object's path in the document, such as {@code rules[0]}, or empty
     * @throws IllegalArgumentException with the path of the unknown field
     */
    public static void require(JsonNode object, String at, String... known) {
        if (!object.isObject()) {
            throw new IllegalArgumentException((at.isEmpty() ? "the document" : at) + ": must be a mapping");
        }
        for (String field : object.propertyNames()) {
            if (!Set.of(known).contains(field)) {
                throw new IllegalArgumentException((at.isEmpty() ? "" : at + ".") + field
                        + ": unknown field, expected " + String.join(", ", known));
            }
        }
    }
}
