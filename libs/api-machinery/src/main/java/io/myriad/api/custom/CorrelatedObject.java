package io.myriad.api.custom;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.JsonValues;

/**
 * A value of an updated object paired with its old value, for validation ratcheting (KEP-4008): errors in unchanged
 * values are ignored, so that a schema can become stricter without blocking updates of existing objects. Fields are
 * correlated by name, and list elements by their {@code map} keys, never by index. A value that cannot be correlated is
 * unchanged if its nearest correlated ancestor is. Not thread-safe.
 */
public final class CorrelatedObject {
    private final JsonNode value;
    private final JsonNode old;
    private final Structural schema;
    private final @Nullable CorrelatedObject nearest;
    private @Nullable CorrelatedObject uncorrelated;
    private @Nullable Map<List<Object>, JsonNode> oldElements;
    private @Nullable Boolean unchanged;

    /**
     * @param value the new value
     * @param old the old value
     * @param schema the schema of both
     */
    public CorrelatedObject(JsonNode value, JsonNode old, Structural schema) {
        this(value, old, schema, null);
    }

    private CorrelatedObject(JsonNode value, JsonNode old, Structural schema, @Nullable CorrelatedObject nearest) {
        this.value = value;
        this.old = old;
        this.schema = schema;
        this.nearest = nearest;
    }

    /** Returns the correlation for a field of this object. */
    public CorrelatedObject field(String name) {
        return below(value.get(name), old.get(name), schema.field(name));
    }

    /** Returns the correlation for an element of this list. */
    public CorrelatedObject element(int index) {
        JsonNode element = value.get(index);
        return below(element, element == null || nearest != null ? null : oldElement(element), schema.items());
    }

    private CorrelatedObject below(@Nullable JsonNode now, @Nullable JsonNode before, @Nullable Structural part) {
        if (nearest != null) {
            return this;
        }
        if (now != null && before != null && part != null) {
            return new CorrelatedObject(now, before, part);
        }
        if (uncorrelated == null) {
            uncorrelated = new CorrelatedObject(value, old, schema, this);
        }
        return uncorrelated;
    }

    private @Nullable JsonNode oldElement(JsonNode element) {
        if (!isMapList() || !old.isArray()) {
            return null;
        }
        if (oldElements == null) {
            Map<List<Object>, JsonNode> elements = new HashMap<>();
            for (JsonNode one : old) {
                List<Object> key = key(one);
                if (key != null) {
                    elements.putIfAbsent(key, one);
                }
            }
            oldElements = elements;
        }
        List<Object> key = key(element);
        return key == null ? null : oldElements.get(key);
    }

    private boolean isMapList() { return schema.listType().equals("map") && !schema.mapKeys().isEmpty(); }

    /** Returns the values of an element's map keys; null if one is missing or not a scalar. */
    private @Nullable List<Object> key(JsonNode element) {
        List<Object> key = new ArrayList<>(schema.mapKeys().size());
        for (String name : schema.mapKeys()) {
            JsonNode part = element.path(name);
            if (part.isString()) {
                key.add(part.stringValue());
            } else if (part.isBoolean()) {
                key.add(part.booleanValue());
            } else if (part.isNumber()) {
                BigDecimal number = part.decimalValue();
                key.add(number.stripTrailingZeros());
            } else {
                return null;
            }
        }
        return key;
    }

    /** Whether the value equals the old one and has no fields that the schema does not specify. */
    public boolean isUnchanged() {
        if (nearest != null) {
            return nearest.isUnchanged();
        }
        if (unchanged == null) {
            unchanged = compare();
        }
        return unchanged;
    }

    private boolean compare() {
        if (value.isObject() && old.isObject()) {
            return value.size() == old.size()
                    && value.propertyNames().stream().allMatch(name -> field(name).isUnchangedItself());
        }
        if (value.isArray() && old.isArray() && isMapList()) {
            boolean same = value.size() == old.size();
            for (int i = 0; same && i < value.size(); i++) {
                same = element(i).isUnchangedItself();
            }
            return same;
        }
        return JsonValues.equal(value, old);
    }

    private boolean isUnchangedItself() { return nearest == null && isUnchanged(); }
}
