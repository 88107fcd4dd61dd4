package io.myriad.api.difference;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;

/** Formats JSON as lines, like Go's {@code json.MarshalIndent} with an indent of one space. */
final class IndentedJson {
    private final List<String> lines = new ArrayList<>();
    private final StringBuilder line = new StringBuilder();
    private int depth;

    private IndentedJson() {}

    static List<String> lines(JsonNode value) {
        IndentedJson text = new IndentedJson();
        text.write(value);
        text.lines.add(text.line.toString());
        return text.lines;
    }

    private void write(JsonNode value) {
        if (!value.isContainer()) {
            line.append(scalar(value));
        } else if (value.isEmpty()) {
            line.append(value.isObject() ? "{}" : "[]");
        } else if (value.isObject()) {
            line.append('{');
            depth++;
            for (Iterator<Map.Entry<String, JsonNode>> fields = value.properties().iterator(); fields.hasNext();) {
                Map.Entry<String, JsonNode> field = fields.next();
                newLine();
                line.append(scalar(JsonNodes.FACTORY.stringNode(field.getKey()))).append(": ");
                write(field.getValue());
                line.append(fields.hasNext() ? "," : "");
            }
            end('}');
        } else {
            line.append('[');
            depth++;
            for (int i = 0; i < value.size(); i++) {
                newLine();
                write(value.get(i));
                line.append(i < value.size() - 1 ? "," : "");
            }
            end(']');
        }
    }

    private static String scalar(JsonNode value) {
        return new String(JsonWriter.write(value), StandardCharsets.UTF_8);
    }

    private void end(char bracket) {
        depth--;
        newLine();
        line.append(bracket);
    }

    private void newLine() {
        lines.add(line.toString());
        line.setLength(0);
        line.repeat(' ', depth);
    }
}
