package io.myriad.api.codec;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * Writes a tree as compact JSON in the way Go's encoder does: keys in the tree's order, {@code < > &} and the two line
 * separators escaped, numbers in their shortest form.
 */
public final class JsonWriter {
    private JsonWriter() {}

    /** Returns the tree as UTF-8 JSON. */
    public static byte[] write(JsonNode node) {
        ByteArraySink out = new ByteArraySink(1024);
        writeNode(node, out, 0);
        return out.toByteArray();
    }

    /** Writes a JSON tree to a sink as UTF-8. */
    public static void write(JsonNode node, ByteArraySink out) {
        writeNode(node, out, 0);
    }

    /** Writes a JSON tree to a stream as UTF-8. */
    public static void write(JsonNode node, OutputStream out) {
        ByteArraySink sink = new ByteArraySink(1024);
        writeNode(node, sink, 0);
        try {
            out.write(sink.array(), 0, sink.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the name of a field and the colon after it. The name starts with a prefix that needs no escaping. */
    public static void writeName(String prefix, String name, ByteArraySink out) {
        int start = out.size();
        JsonText.writeAscii(prefix, out);
        JsonText.writeString(name, out);
        // Move the opening quote in front of the prefix.
        System.arraycopy(out.array(), start, out.array(), start + 1, prefix.length());
        out.array()[start] = '"';
        out.write(':');
    }

    public static void writeNode(JsonNode node, ByteArraySink out, int depth) {
        switch (node.getNodeType()) {
            case OBJECT -> writeObject((ObjectNode) node, out, depth);
            case ARRAY -> writeArray((ArrayNode) node, out, depth);
            case STRING -> JsonText.writeString(node.stringValue(), out);
            case NUMBER -> writeNumber(node, out);
            case BOOLEAN -> JsonText.writeAscii(node.booleanValue() ? "true" : "false", out);
            case NULL, MISSING -> JsonText.writeAscii("null", out);
            case BINARY, POJO -> throw new IllegalArgumentException("not a JSON value: " + node.getNodeType());
        }
    }

    private static void writeObject(ObjectNode node, ByteArraySink out, int depth) {
        checkDepth(depth);
        if (JsonNodes.encoded(node) instanceof EncodedJson text
                && FieldsText.matches(text.data(), text.offset(), text.length())) {
            out.write(text.data(), text.offset(), text.length());
            return;
        }
        out.write('{');
        int start = out.size();
        node.forEachEntry((name, value) -> {
            if (out.size() > start) {
                out.write(',');
            }
            JsonText.writeString(name, out);
            out.write(':');
            writeNode(value, out, depth + 1);
        });
        out.write('}');
    }

    private static void writeArray(ArrayNode node, ByteArraySink out, int depth) {
        checkDepth(depth);
        out.write('[');
        for (int i = 0; i < node.size(); i++) {
            if (i > 0) {
                out.write(',');
            }
            writeNode(node.get(i), out, depth + 1);
        }
        out.write(']');
    }

    private static void writeNumber(JsonNode node, ByteArraySink out) {
        if (node.isIntegralNumber()) {
            if (node.canConvertToLong()) {
                JsonText.writeLong(node.longValue(), out);
            } else {
                JsonText.writeAscii(node.bigIntegerValue().toString(), out);
            }
        } else {
            JsonText.writeDouble(node.doubleValue(), out);
        }
    }

    private static void checkDepth(int depth) {
        if (depth > CodecLimits.MAX_DEPTH) {
            throw MalformedException.tooDeep();
        }
    }
}
