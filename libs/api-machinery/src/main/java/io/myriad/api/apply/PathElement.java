package io.myriad.api.apply;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;

/**
 * One element of a field path. In {@code fieldsV1} it is a letter, a colon and the content: {@code f:spec},
 * <code>k:{"containerPort":80,"protocol":"TCP"}</code>, {@code v:"a"}, {@code i:0}. The four types sort in this order.
 */
sealed interface PathElement extends Comparable<PathElement> {
    /** A field of an object or a key of a map. */
    record Name(String name) implements PathElement {}

    /**
     * The element of a {@code map} list that has these values in its key fields.
     *
     * @param fields sorted by name; a key field with neither a value nor a default is omitted
     */
    record Key(List<KeyField> fields) implements PathElement {
        public Key {
            fields = fields.size() < 2
                    ? List.copyOf(fields)
                    : fields.stream().sorted(Comparator.comparing(KeyField::name)).toList();
        }
    }

    /** A key field and its value. Numbers are compared by value, regardless of their node type. */
    record KeyField(String name, JsonNode value) {
        public KeyField {
            value = canonical(value);
        }
    }

    /**
     * The element of a {@code set} list that has this value. Numbers are compared by value, regardless of their node
     * type.
     */
    record Value(JsonNode value) implements PathElement {
        public Value {
            value = canonical(value);
        }
    }

    /** A list element by index. The server never produces these, but clients may send them. */
    record Index(int index) implements PathElement {}

    /** Spares the parsing of path elements that contain JSON, and lets cached sets share their names. */
    PathElementCache RECENT = new PathElementCache();

    private static JsonNode canonical(JsonNode value) {
        return value.isNumber() && value.canConvertToExactIntegral() && value.canConvertToLong()
                ? LongNode.valueOf(value.longValue())
                : value;
    }

    /**
     * Parses a key of {@code fieldsV1}; returns null if its type prefix is unknown.
     *
     * @throws IllegalArgumentException if the key is malformed
     */
    static @Nullable PathElement parse(String text) {
        if (text.length() < 2 || text.charAt(1) != ':') {
            throw new IllegalArgumentException("not a path element: " + text);
        }
        return switch (text.charAt(0)) {
            case 'f' -> RECENT.step(text, field -> new Name(field.substring(2)));
            case 'k', 'v' -> RECENT.step(text, PathElement::parseJson);
            case 'i' -> new Index(Integer.parseInt(text.substring(2)));
            default -> null;
        };
    }

    private static PathElement parseJson(String text) {
        JsonNode content;
        try {
            content = JsonMapper.shared().readTree(text.substring(2));
        } catch (JacksonException e) {
            throw new IllegalArgumentException("not a path element: " + text, e);
        }
        if (text.charAt(0) == 'v') {
            if (content.isMissingNode()) {
                throw new IllegalArgumentException("no value: " + text);
            }
            return new Value(content);
        }
        if (!content.isObject()) {
            throw new IllegalArgumentException("not an object: " + text);
        }
        List<KeyField> fields = new ArrayList<>(content.size());
        content.forEachEntry((name, value) -> fields.add(new KeyField(name, value)));
        return new Key(fields);
    }

    /** Serializes this element as a key of {@code fieldsV1}. */
    default String serialized() {
        return switch (this) {
            case Name name -> "f:" + name.name;
            case Key key -> RECENT.text(key, PathElement::serializedJson);
            case Value value -> RECENT.text(value, PathElement::serializedJson);
            case Index index -> "i:" + index.index;
        };
    }

    private static String serializedJson(PathElement step) {
        if (step instanceof Key key) {
            ObjectNode object = JsonNodes.FACTORY.objectNode();
            key.fields.forEach(field -> object.set(field.name, field.value));
            return "k:" + json(object);
        }
        return "v:" + json(((Value) step).value);
    }

    private static String json(JsonNode value) {
        return new String(JsonWriter.write(value), StandardCharsets.UTF_8);
    }

    /** Formats this element for messages: {@code .spec}, {@code [containerPort=80,protocol="TCP"]}, {@code [="a"]}. */
    default String text() {
        return switch (this) {
            case Name name -> "." + name.name;
            case Key key -> {
                StringBuilder text = new StringBuilder("[");
                for (KeyField field : key.fields) {
                    text.append(text.length() == 1 ? "" : ",").append(field.name).append('=').append(field.value);
                }
                yield text.append(']').toString();
            }
            case Value value -> "[=" + value.value + "]";
            case Index index -> "[" + index.index + "]";
        };
    }

    @Override
    default int compareTo(PathElement other) {
        if (this instanceof Name name && other instanceof Name otherName) {
            return name.name.compareTo(otherName.name);
        }
        if (this instanceof Key key && other instanceof Key otherKey) {
            return compareKeys(key.fields, otherKey.fields);
        }
        if (this instanceof Value value && other instanceof Value otherValue) {
            return JsonValues.compare(value.value, otherValue.value);
        }
        if (this instanceof Index index && other instanceof Index otherIndex) {
            return Integer.compare(index.index, otherIndex.index);
        }
        return Integer.compare(rank(), other.rank());
    }

    private static int compareKeys(List<KeyField> left, List<KeyField> right) {
        int common = Math.min(left.size(), right.size());
        for (int i = 0; i < common; i++) {
            int order = left.get(i).name.compareTo(right.get(i).name);
            if (order == 0) {
                order = JsonValues.compare(left.get(i).value, right.get(i).value);
            }
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.size(), right.size());
    }

    private int rank() {
        return switch (this) {
            case Name name -> 0;
            case Key key -> 1;
            case Value value -> 2;
            case Index index -> 3;
        };
    }
}
