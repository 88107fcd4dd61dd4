package io.myriad.api.codec.output;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.tree.JsonNodes;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Writes a JSON object whose last field is a long array, such as a list, as YAML. Only the elements that are being
 * converted are in memory.
 */
public final class YamlList implements ConvertingSink {
    private final ByteSink sink;
    /** The enclosing object without the array's elements. */
    private final ByteArraySink frame = new ByteArraySink();
    /** The YAML that follows the elements; null until the first element is written. */
    private @Nullable String rest;

    public YamlList(ByteSink sink) {
        this.sink = sink;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (rest == null) {
            frame.write(bytes, offset, length);
        }
    }

    @Override
    public void write(int b) {
        write(new byte[]{(byte) b}, 0, 1);
    }

    @Override
    public ByteSink elements(boolean first, ByteSink to) {
        return new ByteSink() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                int from = bytes[offset] == ',' ? offset + 1 : offset;
                ObjectNode element = object(Arrays.copyOfRange(bytes, from, offset + length));
                // Sequences are not indented, so an element has the same text at the top level as under a top-level
                // key.
                byte[] text = YamlText.write(JsonNodes.FACTORY.arrayNode().add(element));
                to.write(text, 0, text.length);
            }

            @Override
            public void write(int b) {
                throw new UnsupportedOperationException("elements come as a whole");
            }
        };
    }

    @Override
    public void writeElements(byte[] bytes, int offset, int length) {
        if (rest == null) {
            begin();
        }
        sink.write(bytes, offset, length);
    }

    private void begin() {
        text("]}", frame);
        ObjectNode object = object(frame.toByteArray());
        String array = object.propertyNames().stream().reduce((before, last) -> last).orElseThrow();
        String text = new String(YamlText.write(object), UTF_8);
        String empty = array + ": []\n";
        int at = text.startsWith(empty) ? 0 : text.indexOf("\n" + empty) + 1;
        text(text.substring(0, at) + array + ":\n", sink);
        rest = text.substring(at + empty.length());
    }

    @Override
    public void finish() {
        if (rest == null) {
            byte[] text = YamlText.write(object(frame.toByteArray()));
            sink.write(text, 0, text.length);
        } else {
            text(rest, sink);
        }
    }

    private static ObjectNode object(byte[] json) {
        return JsonReader.read(json, null).object();
    }

    private static void text(String text, ByteSink to) {
        byte[] bytes = text.getBytes(UTF_8);
        to.write(bytes, 0, bytes.length);
    }
}
