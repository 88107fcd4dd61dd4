package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;

/** Canonical strings and zero values of the types with custom JSON marshalling, such as timestamps and quantities. */
final class SpecialForms {
    private static final JsonNodeFactory NODES = JsonNodes.FACTORY;

    private SpecialForms() {}

    /**
     * Returns the canonical string of a timestamp, duration or quantity; null for the zero time, which means "not set".
     *
     * @throws java.time.DateTimeException if the string is not a valid timestamp
     * @throws IllegalArgumentException if the string is not a valid duration or quantity
     */
    static @Nullable JsonNode canonical(ObjectType.Form form, String text) {
        return switch (form) {
            case TIME -> {
                Instant time = Timestamps.parse(text);
                yield isZero(time) ? null : NODES.stringNode(Timestamps.format(time));
            }
            case MICRO_TIME -> {
                Instant time = Timestamps.parseMicro(text);
                yield isZero(time) ? null : NODES.stringNode(Timestamps.formatMicro(time));
            }
            case DURATION -> NODES.stringNode(GoDuration.format(GoDuration.parse(text)));
            case QUANTITY -> NODES.stringNode(Quantity.parse(text.strip()).canonical());
            case OBJECT, INT_OR_STRING, RAW_JSON, RAW_OBJECT, WRAPPED_LIST, SCHEMA_OR_ARRAY, SCHEMA_OR_BOOL,
                    SCHEMA_OR_STRING_ARRAY, PATCH_BODY ->
                throw new IllegalStateException(form + " has no canonical text");
        };
    }

    static boolean isZero(Instant time) {
        return time.getEpochSecond() == Timestamps.ZERO_SECONDS && time.getNano() == 0;
    }

    /** Returns the JSON form of a shape's zero value. */
    static JsonNode zero(Shape shape) {
        return switch (shape) {
            case Shape.Scalar scalar -> switch (scalar.kind()) {
                case STRING, BYTES -> NODES.stringNode("");
                case INT32, INT64 -> NODES.numberNode(0);
                case DOUBLE -> NODES.numberNode(0d);
                case BOOLEAN -> NODES.booleanNode(false);
            };
            case Shape.Structure structure -> switch (structure.type().form()) {
                case OBJECT -> NODES.objectNode();
                case TIME, MICRO_TIME, RAW_JSON, RAW_OBJECT, WRAPPED_LIST, SCHEMA_OR_ARRAY, SCHEMA_OR_STRING_ARRAY,
                        PATCH_BODY ->
                    NODES.nullNode();
                case SCHEMA_OR_BOOL -> NODES.booleanNode(false);
                case DURATION -> NODES.stringNode("0s");
                case QUANTITY -> NODES.stringNode("0");
                case INT_OR_STRING -> NODES.numberNode(0);
            };
            case Shape.ListOf list -> NODES.nullNode();
            case Shape.MapOf map -> NODES.nullNode();
            case Shape.Any any -> NODES.nullNode();
        };
    }

    /**
     * Returns the offset at which Go's decoder fails on invalid base64. It reads groups of four characters and skips
     * line breaks.
     */
    static int base64End(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int group = 0;
        for (int i = 0; i < bytes.length; i++) {
            int letter = bytes[i];
            if (letter == '\n' || letter == '\r') {
                continue;
            }
            if (letter == '=' && group == 2) {
                int second = skipLines(bytes, i + 1);
                return second == bytes.length ? second : bytes[second] == '=' ? skipLines(bytes, second + 1) : i;
            }
            if (letter == '=' && group == 3) {
                return skipLines(bytes, i + 1);
            }
            if (!Character.isLetterOrDigit(letter) && letter != '+' && letter != '/') {
                return i;
            }
            group = (group + 1) % 4;
        }
        return bytes.length - group;
    }

    private static int skipLines(byte[] text, int start) {
        int i = start;
        while (i < text.length && (text[i] == '\n' || text[i] == '\r')) {
            i++;
        }
        return i;
    }

    /** Replaces each unpaired surrogate by U+FFFD. */
    static String replaceSingleSurrogates(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(point -> out
                .appendCodePoint(
                        point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE ? 0xfffd : point));
        return out.toString();
    }
}
