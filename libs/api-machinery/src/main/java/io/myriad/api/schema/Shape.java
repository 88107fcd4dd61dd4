package io.myriad.api.schema;

import java.util.List;

/** The shape of a value: the closed set of forms that fields, list elements and map values can have. */
public sealed interface Shape {

    /** Scalar types. {@code BYTES} is a base64 string in JSON. */
    enum ScalarKind {
        STRING, INT32, INT64, DOUBLE, BOOLEAN, BYTES
    }

    /** The list type ({@code x-kubernetes-list-type}) for server-side apply and validation. */
    enum ListSemantics {
        /** The list is replaced as a whole. */
        ATOMIC,
        /** Elements are unique scalars. */
        SET,
        /** Elements are objects identified by their key fields. */
        MAP
    }

    /**
     * A scalar value.
     *
     * @param kind the scalar type
     * @param enumValues the permitted values; empty if any value is permitted
     */
    record Scalar(ScalarKind kind, List<String> enumValues) implements Shape {}

    /** An object or special form that {@code type} describes. Types may refer to themselves. */
    record Structure(ObjectType type) implements Shape {
        @Override
        public boolean equals(Object other) {
            return other instanceof Structure structure && structure.type == type;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(type);
        }

        @Override
        public String toString() {
            return "Structure[" + type.name() + "]";
        }
    }

    /**
     * A list.
     *
     * @param element the shape of the elements
     * @param semantics the list type
     * @param mapKeys the key fields of a {@link ListSemantics#MAP} list, in order; otherwise empty
     */
    record ListOf(Shape element, ListSemantics semantics, List<String> mapKeys) implements Shape {}

    /**
     * A map with string keys.
     *
     * @param value the shape of the values
     * @param atomic whether server-side apply replaces it as a whole
     */
    record MapOf(Shape value, boolean atomic) implements Shape {}

    /** Any JSON value, kept as it is. */
    record Any() implements Shape {}
}
