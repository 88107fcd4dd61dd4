package io.myriad.cel;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.cel.common.types.CelType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.common.values.StructValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;

@SuppressWarnings("Immutable") // CEL values are immutable
public /** An object in a mutation expression: a value of one of the {@link PatchTypes}. Immutable. */
final class PatchValue extends StructValue<String, PatchValue> {
    private static final JsonNodeFactory NODES = JsonNodes.FACTORY;

    private final String type;
    private final Map<String, Object> fields;

    PatchValue(String type, Map<String, Object> fields) {
        this.type = type;
        this.fields = Map.copyOf(fields);
    }

    @Override
    public PatchValue value() {
        return this;
    }

    @Override
    public boolean isZeroValue() { return fields.isEmpty(); }

    @Override
    public CelType celType() {
        return StructTypeReference.create(type);
    }

    @Override
    public Object select(String field) {
        Object value = fields.get(field);
        if (value == null) {
            throw new IllegalArgumentException("no such key: " + field);
        }
        return value;
    }

    @Override
    public Optional<Object> find(String field) {
        return Optional.ofNullable(fields.get(field));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PatchValue value && type.equals(value.type)
                && fields.equals(value.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }

    /**
     * Converts a CEL value to JSON.
     *
     * @throws IllegalStateException if the type name of a nested object does not match its path
     */
    public static JsonNode json(Object value) {
        return json(value, value instanceof PatchValue object ? object.type : "");
    }

    private static JsonNode json(Object value, String path) {
        return switch (value) {
            case PatchValue object -> object.fields(path);
            case Map<?, ?> map -> {
                ObjectNode made = NODES.objectNode();
                map.forEach((key, one) -> made.set(key(key), json(one, path)));
                yield made;
            }
            case List<?> list -> {
                ArrayNode made = NODES.arrayNode(list.size());
                list.forEach(one -> made.add(json(one, path)));
                yield made;
            }
            case NullValue none -> NODES.nullNode();
            case String text -> NODES.stringNode(text);
            case Boolean truth -> NODES.booleanNode(truth);
            case Long number -> NODES.numberNode(number);
            case Double number -> NODES.numberNode(number);
            case Instant time -> NODES.stringNode(Timestamps.format(time));
            case Duration duration -> NODES.stringNode(duration.toSeconds() + "s");
            case CelByteString bytes -> NODES.stringNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            default -> throw new IllegalStateException("cannot convert " + value.getClass().getSimpleName()
                    + " to JSON");
        };
    }

    private ObjectNode fields(String path) {
        if (!path.isEmpty() && !type.equals(path)) {
            throw new IllegalStateException("type mismatch: unexpected type name \"" + type + "\", expected \""
                    + path + "\", which matches field name path from root Object type");
        }
        ObjectNode made = NODES.objectNode();
        boolean operation = type.equals(PatchTypes.OPERATION); // its value may be an object of any path
        fields.forEach((name, value) -> made.set(name,
                operation ? json(value) : json(value, path.isEmpty() ? "" : path + "." + name)));
        return made;
    }

    private static String key(Object key) {
        if (key instanceof String text) {
            return text;
        }
        throw new IllegalStateException("map key " + key + " is not a string");
    }
}
