package io.myriad.model.pool;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Identical devices of a node, for dynamic resource allocation.
 *
 * @param name the prefix of their names, which is followed by a hyphen and an index from 0
 * @param capacity canonical quantities
 */
public record Devices(String driver, String name, int count, Map<String, Attribute> attributes,
        Map<String, String> capacity) {

    /**
     * The value of a device attribute.
     *
     * @param type the field of the API's DeviceAttribute: {@code int}, {@code bool}, {@code string} or {@code version}
     * @param value a Long, Boolean or String
     */
    public record Attribute(String type, Object value) {}

    /** Returns the attributes in the form that both the pool format and the API use. */
    Map<String, Object> typedAttributes() {
        Map<String, Object> typed = new TreeMap<>();
        attributes.forEach((key, attribute) -> typed.put(key, Map.of(attribute.type, attribute.value)));
        return typed;
    }

    Map<String, Object> definition() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("driver", driver);
        fields.put("name", name);
        fields.put("count", count);
        fields.put("attributes", typedAttributes());
        fields.put("capacity", new TreeMap<>(capacity));
        return fields;
    }
}
