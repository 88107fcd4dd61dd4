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

/**
 * Upstream compares the types that its server uses inside: their fields have the names of Go, and all of them are shown,
 * those without a value too. The table {@code internal.txt} describes them, and is read when the first error needs it.
 */
final class InternalTypes {
    private static final String TABLE = "internal.txt";
    private static final Map<String, List<Field>> TYPES = read();

    /**
     * A field of a struct.
     *
     * @param name Go's name
     * @param path its name for clients, with that of the object around it if that has no place in the struct
     * @param type {@code *}, {@code []} or <code>{}</code> for pointers, lists and maps, and the name of the struct below if
     *        there is one; or {@code string}, {@code bool}, {@code number}, {@code quantity}, {@code time}; {@code ?}: as
     *        clients see it, and left out without a value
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

    /** The value as it looks in the server; a type with brackets is a list of it. */
    static JsonNode show(String type, JsonNode value) {
        boolean absent = value.isMissingNode() || value.isNull();
        if (type.startsWith("*")) {
            return absent ? JsonNodeFactory.instance.nullNode() : show(type.substring(1), value);
        }
        if (type.startsWith("[]")) {
            if (absent) {
                return JsonNodeFactory.instance.nullNode();
            }
            ArrayNode list = JsonNodeFactory.instance.arrayNode(value.size());
            value.forEach(element -> list.add(show(type.substring(2), element)));
            return list;
        }
        if (type.startsWith("{}")) {
            if (absent) {
                return JsonNodeFactory.instance.nullNode();
            }
            TreeMap<String, JsonNode> entries = new TreeMap<>();
            value.forEachEntry((key, entry) -> entries.put(key, show(type.substring(2), entry)));
            return JsonNodeFactory.instance.objectNode().setAll(entries);
        }
        List<Field> fields = TYPES.get(type);
        return fields != null ? struct(fields, value) : absent ? zero(type) : value;
    }

    private static ObjectNode struct(List<Field> fields, JsonNode value) {
        ObjectNode struct = JsonNodeFactory.instance.objectNode();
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
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (type) {
            case "string" -> nodes.stringNode("");
            case "quantity" -> nodes.stringNode("0");
            case "number" -> nodes.numberNode(0);
            case "bool" -> nodes.booleanNode(false);
            default -> nodes.nullNode();
        };
    }
}
