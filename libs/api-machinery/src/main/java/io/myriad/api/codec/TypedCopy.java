package io.myriad.api.codec;

import java.time.DateTimeException;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/**
 * Copies a tree that has no unknown fields and no values of the wrong type, with the result of {@link JsonReader}. It
 * shares scalars, and does not decode lazy objects. For all other trees, and for rare types, it has no result.
 */
final class TypedCopy implements BiConsumer<String, JsonNode> {
    private static final Shape ANY = new Shape.Any();

    private final Shape shape;
    private @Nullable ObjectNode copy = JsonNodes.FACTORY.objectNode();

    private TypedCopy(Shape shape) {
        this.shape = shape;
    }

    /** Returns the copy, or null if the tree must be decoded by {@link JsonReader}. */
    static @Nullable JsonNode of(JsonNode value, Shape shape) {
        return switch (shape) {
            case Shape.Scalar scalar -> isCanonical(value, scalar.kind()) ? value : null;
            case Shape.Structure structure -> structure(value, structure);
            case Shape.ListOf list -> value instanceof ArrayNode array ? elements(array, list.element()) : null;
            case Shape.MapOf map -> JsonNodes.encoded(value) instanceof EncodedMap entries
                    && entries.format().jsonField().shape().equals(map) ? value.deepCopy() : properties(value, map);
            case Shape.Any any -> untyped(value, any);
        };
    }

    private static @Nullable JsonNode untyped(JsonNode value, Shape.Any any) {
        return switch (value.getNodeType()) {
            case OBJECT -> JsonNodes.encoded(value) instanceof EncodedJson text
                    && FieldsText.matches(text.data(), text.offset(), text.length())
                            ? value.deepCopy()
                            : properties(value, any);
            case ARRAY -> elements((ArrayNode) value, any);
            case STRING -> isCanonical(value, Shape.ScalarKind.STRING) ? value : null;
            case NUMBER -> isCanonical(value, Shape.ScalarKind.INT64) ? value : null;
            case BOOLEAN, NULL -> value;
            case BINARY, MISSING, POJO -> null;
        };
    }

    /** Whether the values of a shape are decoded without a schema. */
    static boolean isRawJson(Shape shape) {
        return shape instanceof Shape.Structure structure && structure.type().form() == ObjectType.Form.RAW_JSON;
    }

    private static boolean isCanonical(JsonNode value, Shape.ScalarKind kind) {
        return switch (kind) {
            case STRING -> value.isString() && !JsonReader.hasSurrogates(value.stringValue());
            case BOOLEAN -> value.isBoolean();
            case INT32 -> value.isInt();
            case INT64 -> value.isInt() || (value.isLong() && !value.canConvertToInt());
            case BYTES -> value.isString() && isCanonicalBase64(value.stringValue());
            case DOUBLE -> false;
        };
    }

    /** Two valid texts of the same bytes can differ only in their last four characters. */
    private static boolean isCanonicalBase64(String text) {
        try {
            ByteArraySink bytes = Base64Text.decode(text);
            return text.length() % 4 == 0
                    && text.endsWith(Base64Text.encode(bytes.array(), bytes.size() / 3 * 3, bytes.size() % 3));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static @Nullable JsonNode structure(JsonNode value, Shape.Structure structure) {
        ObjectType type = structure.type();
        return switch (type.form()) {
            case OBJECT -> EncodedMessage.of(value, type) != null ? value.deepCopy() : properties(value, structure);
            case TIME, MICRO_TIME, DURATION, QUANTITY -> value.isString() ? canonical(type, value.stringValue()) : null;
            case INT_OR_STRING -> value.isInt() || isCanonical(value, Shape.ScalarKind.STRING) ? value : null;
            case RAW_JSON -> value.isContainer() ? of(value, ANY) : null;
            default -> null;
        };
    }

    private static @Nullable JsonNode canonical(ObjectType type, String text) {
        try {
            return SpecialForms.canonical(type.form(), text);
        } catch (DateTimeException | IllegalArgumentException e) {
            return null;
        }
    }

    private static @Nullable JsonNode elements(ArrayNode array, Shape shape) {
        ArrayNode elements = JsonNodes.FACTORY.arrayNode(array.size());
        for (int i = 0; i < array.size(); i++) {
            JsonNode element = of(array.get(i), shape);
            if (element == null) {
                return null;
            }
            elements.add(element);
        }
        return elements;
    }

    private static @Nullable JsonNode properties(JsonNode value, Shape shape) {
        if (!value.isObject()) {
            return null;
        }
        TypedCopy properties = new TypedCopy(shape);
        value.forEachEntry(properties);
        return properties.copy;
    }

    @Override
    public void accept(String name, JsonNode value) {
        ObjectNode target = copy;
        if (target == null) {
            return;
        }
        if (!(shape instanceof Shape.Structure structure)) {
            Shape values = shape instanceof Shape.MapOf map ? map.value() : shape;
            set(target, name, JsonReader.hasSurrogates(name) ? null : of(value, values));
            return;
        }
        Field field = structure.type().field(name);
        if (field == null) {
            copy = null;
        } else if (!value.isNull()) {
            set(target, field.name(), of(value, field.shape()));
        }
    }

    private void set(ObjectNode target, String name, @Nullable JsonNode value) {
        copy = value == null ? null : target.set(name, value);
    }
}
