package io.myriad.api.difference;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;

/**
 * Converts objects to the form of upstream's internal API types, which its diffs are based on: fields have their Go
 * names, and unset fields are included. The table {@code internal.txt} describes these types and is loaded on first
 * use.
 */
final class InternalTypes {
    private static final String TABLE = "internal.txt";
    private static final Map<String, List<Field>> TYPES = read();

    /**
     * A field of an internal struct.
     *
     * @param name the Go field name
     * @param path the JSON path in the versioned type; it has several elements if the internal struct omits an
     *         enclosing object
     * @param type {@code *}, {@code []} or <code>{}</code> for pointers, lists and maps, followed by the name of the
     *         nested struct, if any; or {@code string}, {@code bool}, {@code number}, {@code quantity}, {@code time};
     *         or {@code ?} for a field that is printed in its versioned form and omitted if unset
     */
    private record Field(String name, List<String> path, String type) {}

    private InternalTypes() {}

    private static Map<String, List<Field>> read() {
        Map<String, List<Field>> types = new HashMap<>();
        try (InputStream in = Schema.class.getResourceAsStream(TABLE)) {
            if (in == null) {
                throw new IllegalStateException(TABLE + " is missing");
            }
            List<Field> fields = new ArrayList<>();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList()) {
                if (line.startsWith(" ")) {
                    String[] columns = line.strip().split(" ");
                    fields.add(new Field(columns[0], List.of(columns[1].split("\\.")), columns[2]));
                } else {
                    fields = new ArrayList<>();
                    types.put(line, fields);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return types;
    }

    /** Converts a value to its internal form. A type name with brackets denotes a list. */
    static JsonNode show(String type, JsonNode value) {
        boolean absent = value.isMissingNode() || value.isNull();
        if (type.startsWith("*")) {
            return absent ? JsonNodes.FACTORY.nullNode() : show(type.substring(1), value);
        }
        if (type.startsWith("[]")) {
            if (absent) {
                return JsonNodes.FACTORY.nullNode();
            }
            ArrayNode list = JsonNodes.FACTORY.arrayNode(value.size());
            value.forEach(element -> list.add(show(type.substring(2), element)));
            return list;
        }
        if (type.startsWith("{}")) {
            if (absent) {
                return JsonNodes.FACTORY.nullNode();
            }
            TreeMap<String, JsonNode> entries = new TreeMap<>();
            value.forEachEntry((key, entry) -> entries.put(key, show(type.substring(2), entry)));
            return JsonNodes.FACTORY.objectNode().setAll(entries);
        }
        List<Field> fields = TYPES.get(type);
        return fields != null ? struct(fields, value) : absent ? zero(type) : value;
    }

    private static ObjectNode struct(List<Field> fields, JsonNode value) {
        ObjectNode struct = JsonNodes.FACTORY.objectNode();
        for (Field field : fields) {
            JsonNode found = value;
            for (String name : field.path) {
                found = found.path(name);
            }
            if (!field.type.equals("?")) {
                struct.set(field.name, show(field.type, found));
            } else if (!found.isMissingNode() && !found.isNull()) {
                struct.set(field.name, found);
            }
        }
        return struct;
    }

    private static JsonNode zero(String type) {
        JsonNodeFactory nodes = JsonNodes.FACTORY;
        return switch (type) {
            case "string" -> nodes.stringNode("");
            case "quantity" -> nodes.stringNode("0");
            case "number" -> nodes.numberNode(0);
            case "bool" -> nodes.booleanNode(false);
            default -> nodes.nullNode();
        };
    }
}
