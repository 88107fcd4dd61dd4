package io.myriad.api.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/**
 * Decodes JSON as encoders write it, with the result of {@link JsonReader}, which needs a tokenizer and the current
 * path for its errors. Each method returns null for anything that would be an error or is rare, such as an unknown
 * field or a fraction.
 */
final class PlainJsonReader {
    private static final JsonNodeFactory NODES = JsonNodes.FACTORY;
    private static final Shape ANY = new Shape.Any();
    private static final int MAX_DEPTH = 100;
    private static final int MAX_NAME_LENGTH = 1_000;
    /** Every number of this length fits into a long. */
    private static final int MAX_DIGITS = 18;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final byte[] data;
    private int at;

    private PlainJsonReader(byte[] data) {
        this.data = data;
    }

    /** @param type the object's type, or null to decode without a schema */
    static @Nullable ObjectNode read(byte[] json, @Nullable ObjectType type) {
        PlainJsonReader reader = new PlainJsonReader(json);
        ObjectNode object = reader.take('{') ? reader.object(type, ANY, 1) : null;
        reader.peek();
        return reader.at == json.length ? object : null;
    }

    /** Skips white space and returns the next byte; 0 at the end. */
    private int peek() {
        for (; at < data.length; at++) {
            int next = data[at];
            if (next > ' ' || (next != ' ' && next != '\n' && next != '\r' && next != '\t')) {
                return next;
            }
        }
        return 0;
    }

    private boolean take(char expected) {
        boolean found = peek() == expected;
        at += found ? 1 : 0;
        return found;
    }

    private boolean take(String literal) {
        for (int i = 0; i < literal.length(); i++) {
            if (at + i >= data.length || data[at + i] != literal.charAt(i)) {
                return false;
            }
        }
        at += literal.length();
        return true;
    }

    private @Nullable JsonNode value(Shape shape, int depth) {
        if (shape instanceof Shape.Structure structure && structure.type().form() == ObjectType.Form.OBJECT) {
            return take('{') ? object(structure.type(), ANY, depth + 1) : null;
        }
        if (shape instanceof Shape.ListOf list) {
            return take('[') ? array(list.element(), depth + 1) : null;
        }
        if (shape instanceof Shape.MapOf map) {
            return take('{') ? object(null, map.value(), depth + 1) : null;
        }
        ObjectNode fields = TypedCopy.isRawJson(shape) ? fields() : null;
        if (fields != null) {
            return fields;
        }
        JsonNode value = untyped(depth);
        return value == null || shape instanceof Shape.Any || (value.isContainer() && TypedCopy.isRawJson(shape))
                ? value
                : TypedCopy.of(value, shape);
    }

    /** Reads a text such as that of managed fields, and leaves it encoded. */
    private @Nullable ObjectNode fields() {
        EncodedJson text = peek() == '{' ? FieldsText.copy(data, at, data.length) : null;
        at += text == null ? 0 : text.length();
        return text == null ? null : JsonNodes.lazy(text);
    }

    private @Nullable JsonNode entryValue(String name, Shape shape, int depth) {
        ObjectNode fields = shape instanceof Shape.Any && name.equals("fieldsV1") ? fields() : null;
        return fields != null ? fields : value(shape, depth);
    }

    private @Nullable JsonNode untyped(int depth) {
        return switch (peek()) {
            case '"' -> {
                String text = string(false);
                yield text == null ? null : NODES.stringNode(text);
            }
            case '{' -> take('{') ? object(null, ANY, depth + 1) : null;
            case '[' -> take('[') ? array(ANY, depth + 1) : null;
            case 't' -> take("true") ? NODES.booleanNode(true) : null;
            case 'f' -> take("false") ? NODES.booleanNode(false) : null;
            case 'n' -> take("null") ? NODES.nullNode() : null;
            default -> integer();
        };
    }

    /** Reads a struct of a type after its opening brace, or without one, a map with values of a shape. */
    private @Nullable ObjectNode object(@Nullable ObjectType type, Shape values, int depth) {
        ObjectNode object = NODES.objectNode();
        if (take('}')) {
            return object;
        }
        List<String> nulls = null;
        do {
            String name = depth < MAX_DEPTH && peek() == '"' ? string(true) : null;
            if (name == null || name.length() > MAX_NAME_LENGTH || !take(':')
                    || (nulls != null && nulls.contains(name))) {
                return null;
            }
            Field field = type == null ? null : type.field(name);
            if (field != null && peek() == 'n' && !object.has(name) && take("null")) {
                nulls = nulls == null ? new ArrayList<>() : nulls;
                nulls.add(name);
                continue;
            }
            JsonNode value = type == null
                    ? entryValue(name, values, depth)
                    : field == null ? null : value(field.shape(), depth);
            if (value == null || object.replace(field == null ? name : field.name(), value) != null) {
                return null;
            }
        } while (take(','));
        return take('}') ? object : null;
    }

    private @Nullable ArrayNode array(Shape elements, int depth) {
        ArrayNode array = NODES.arrayNode();
        if (take(']')) {
            return array;
        }
        do {
            JsonNode element = depth < MAX_DEPTH ? value(elements, depth) : null;
            if (element == null) {
                return null;
            }
            array.add(element);
        } while (take(','));
        return take(']') ? array : null;
    }

    /** Reads the digits only. A fraction or exponent then fails like any other unexpected text. */
    private @Nullable JsonNode integer() {
        boolean negative = take('-');
        int start = at;
        long value = 0;
        for (; at < data.length && data[at] >= '0' && data[at] <= '9'; at++) {
            value = 10 * value + (data[at] - '0');
        }
        int digits = at - start;
        return digits == 0 || digits > MAX_DIGITS || (data[start] == '0' && (negative || digits > 1))
                ? null
                : JsonReader.number(negative ? -value : value);
    }

    /** @param shared whether the string is likely to recur */
    private @Nullable String string(boolean shared) {
        int start = at + 1;
        int end = skipPlain(start);
        if (end >= data.length || data[end] != '"') {
            return unusualString(start);
        }
        at = end + 1;
        return shared
                ? JsonText.decode(data, start, end - start)
                : new String(data, start, end - start, StandardCharsets.ISO_8859_1);
    }

    /** Returns the offset of the first quote, backslash, control character or byte that is not ASCII. */
    private int skipPlain(int start) {
        int end = start;
        for (; end + Long.BYTES <= data.length; end += Long.BYTES) {
            long word = (long) LONGS.get(data, end);
            // A subtraction sets the high bit of the first byte that is too small, and perhaps of later ones.
            long found = (word | (word - ' ' * EACH_BYTE) | ((word ^ ('"' * EACH_BYTE)) - EACH_BYTE)
                    | ((word ^ ('\\' * EACH_BYTE)) - EACH_BYTE)) & HIGH_BITS;
            if (found != 0) {
                return end + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (end < data.length && data[end] >= ' ' && data[end] != '"' && data[end] != '\\') {
            end++;
        }
        return end;
    }

    /** Reads a string with escapes of ASCII characters, or with other characters as UTF-8. */
    private @Nullable String unusualString(int start) {
        ByteArraySink text = new ByteArraySink(64);
        for (at = start; at < data.length;) {
            int end = skipPlain(at);
            text.write(data, at, end - at);
            at = end + 1;
            int next = end < data.length ? data[end] : 0;
            if (next == '"') {
                return JsonText.decode(text.array(), 0, text.size());
            }
            int unescaped = next < 0 ? next & 0xff : next == '\\' ? escape() : -1;
            if (unescaped < 0) {
                return null;
            }
            text.write(unescaped);
        }
        return null;
    }

    /** Reads what follows a backslash; -1 if it is no ASCII character. */
    private int escape() {
        if (at + 5 <= data.length && take("u00")) {
            int high = Character.digit(data[at], 8);
            int low = Character.digit(data[at + 1], 16);
            at += 2;
            return high < 0 || low < 0 ? -1 : high * 16 + low;
        }
        int index = at < data.length ? "\"\\/bfnrt".indexOf(data[at++]) : -1;
        return index < 0 ? -1 : "\"\\/\b\f\n\r\t".charAt(index);
    }
}
