package io.myriad.api.schema;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One field of an object type.
 *
 * @param name the JSON name
 * @param shape the shape of its value
 * @param required whether the published schema requires it
 * @param defaultValue the published default, or null; a zero value is a default only if the field is a pointer
 * @param omitEmpty whether the field is {@code omitempty}: JSON omits a zero value
 * @param omitZero whether the field is {@code omitzero}: JSON omits an empty struct
 * @param pointer whether the Go field is a pointer, so that absent and zero differ
 * @param patchStrategy the strategic merge patch strategies of the field
 * @param patchMergeKey the merge key for strategic merge patch, or null
 * @param wire the protobuf encoding, or null if the field has none
 * @param gate the feature gate without which the API server drops the field, or empty
 */
public record Field(String name, Shape shape, boolean required, @Nullable JsonNode defaultValue, boolean omitEmpty,
        boolean omitZero, boolean pointer, List<PatchStrategy> patchStrategy, @Nullable String patchMergeKey,
        @Nullable Wire wire, String gate) {
    /** Creates a field without a feature gate. */
    public Field(String name, Shape shape, boolean required, @Nullable JsonNode defaultValue, boolean omitEmpty,
            boolean omitZero, boolean pointer, List<PatchStrategy> patchStrategy, @Nullable String patchMergeKey,
            @Nullable Wire wire) {
        this(name, shape, required, defaultValue, omitEmpty, omitZero, pointer, patchStrategy, patchMergeKey, wire, "");
    }

    public Field {
        name = name.intern(); // equals then succeeds at once for names in the code
    }

    /** Whether JSON omits the field when it is not set. */
    public boolean isOmittedWhenUnset() {
        boolean structure = shape instanceof Shape.Structure one
                && one.type().form() != ObjectType.Form.WRAPPED_LIST;
        return structure && !pointer ? omitZero : omitEmpty;
    }

    /** Strategies of strategic merge patch. */
    public enum PatchStrategy {
        MERGE, REPLACE, RETAIN_KEYS
    }

    /** Protobuf value types, named as in the schema tables. */
    public enum WireType {
        STRING, BYTES, INT32, INT64, UINT32, UINT64, BOOL, DOUBLE, MESSAGE
    }

    /**
     * The protobuf encoding of a field.
     *
     * @param number the field number in the innermost message of {@code via}
     * @param type the protobuf type of the value, of a list's elements, or of a map's values
     * @param via the field numbers of the embedded structs that contain the field, outermost first; usually empty
     */
    public record Wire(int number, WireType type, int[] via) {}
}
