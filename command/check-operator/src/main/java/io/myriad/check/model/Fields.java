package io.myriad.check.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/** Flattens an object into paths and values, so that two objects can be compared field by field. */
public final class Fields {
    /** The server maintains these, and any write changes them. */
    private static final Set<String> BOOKKEEPING = Set.of("metadata.resourceVersion", "metadata.managedFields",
            "metadata.generation");
    private static final List<String> ITEM_KEYS = List.of("name", "type");

    private Fields() {}

    /** Returns the scalar values by path. The items of a list are addressed by name or type if that is unique. */
    public static SortedMap<String, String> of(JsonNode object) {
        SortedMap<String, String> fields = new TreeMap<>();
        add("", object, fields);
        return fields;
    }

    /** Returns the paths whose values differ, or that only one side has. */
    public static List<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream()).distinct()
                .filter(path -> !Objects.equals(one.get(path), other.get(path))).sorted().toList();
    }

    private static void add(String path, JsonNode value, Map<String, String> fields) {
        if (BOOKKEEPING.contains(path) || value.isNull()) {
            return;
        }
        if (value.isObject()) {
            value.forEachEntry((name, child) -> add(path.isEmpty() ? name : path + "." + name, child, fields));
        } else if (!value.isArray()) {
            fields.put(path, value.asString(""));
        } else {
            String key = ITEM_KEYS.stream().filter(name -> isKey(name, value)).findFirst().orElse("");
            for (int i = 0; i < value.size(); i++) {
                JsonNode item = value.path(i);
                add(path + "[" + (key.isEmpty() ? Integer.toString(i) : item.path(key).asString()) + "]", item, fields);
            }
        }
    }

    private static boolean isKey(String name, JsonNode list) {
        return list.valueStream().map(item -> item.path(name)).filter(JsonNode::isString).distinct().count() == list
                .size();
    }
}
