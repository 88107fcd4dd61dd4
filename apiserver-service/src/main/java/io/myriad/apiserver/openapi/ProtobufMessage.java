package io.myriad.apiserver.openapi;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Varints;

/** A builder for a protobuf message. */
final class ProtobufMessage {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;

    /** Writes the content of a message. */
    interface Content {
        void write(ProtobufMessage into);
    }

    private final ByteArraySink out = new ByteArraySink();

    ProtobufMessage message(int field, Content content) {
        ProtobufMessage inner = new ProtobufMessage();
        content.write(inner);
        return delimited(field, inner.bytes());
    }

    /** Writes a string field unless it is absent or empty. */
    ProtobufMessage text(int field, JsonNode text) {
        return text(field, text.stringValue(""));
    }

    ProtobufMessage text(int field, String text) {
        return text.isEmpty() ? this : delimited(field, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a bool field unless it is absent or false. */
    ProtobufMessage flag(int field, JsonNode flag) {
        if (flag.booleanValue(false)) {
            Varints.write(field << 3 | VARINT, out);
            out.write(1);
        }
        return this;
    }

    /** Writes a varint field unless it is absent. */
    ProtobufMessage integer(int field, JsonNode number) {
        if (number.isNumber()) {
            Varints.write(field << 3 | VARINT, out);
            Varints.write(number.longValue(0), out);
        }
        return this;
    }

    /** Writes a double field unless it is absent. */
    ProtobufMessage decimal(int field, JsonNode number) {
        if (number.isNumber()) {
            Varints.write(field << 3 | FIXED_64, out);
            out.write(ByteBuffer.allocate(Double.BYTES).order(ByteOrder.LITTLE_ENDIAN)
                    .putDouble(number.doubleValue(0)).array(), 0, Double.BYTES);
        }
        return this;
    }

    /** Returns a writer of map entries as gnostic's Named* messages, which have a name and a value. */
    BiConsumer<String, JsonNode> named(int field, BiConsumer<JsonNode, ProtobufMessage> value) {
        return (name, node) -> message(field,
                entry -> entry.text(1, name).message(2, content -> value.accept(node, content)));
    }

    /** Writes the vendor extensions ({@code x-*}) of a node, embedded as JSON. */
    void extensions(int field, JsonNode node) {
        BiConsumer<String, JsonNode> entry = named(field, (value, any) -> any.text(2, value.toString()));
        node.forEachEntry((name, value) -> {
            if (name.startsWith("x-")) {
                entry.accept(name, value);
            }
        });
    }

    private ProtobufMessage delimited(int field, byte[] bytes) {
        Varints.write(field << 3 | LENGTH_DELIMITED, out);
        Varints.write(bytes.length, out);
        out.write(bytes, 0, bytes.length);
        return this;
    }

    byte[] bytes() {
        return out.toByteArray();
    }
}
