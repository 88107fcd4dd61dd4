package io.myriad.model.pool;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

import io.myriad.api.codec.yaml.YamlDocuments;

/**
 * A value in a YAML document, with its location for error messages. Scalars are read as they are spelled, so that the
 * label value {@code 1.10} needs no quotes.
 */
final class Field {
    /** Maximum number of values that are read from one document, which aliases could multiply. */
    private static final int VALUES_MAX = 100_000;
    private static final int MERGE_DEPTH_MAX = 16;
    /** Maximum length of a scalar. The longest valid one is a taint. */
    private static final int TEXT_LENGTH_MAX = 512;

    private final String source;
    private final String path;
    private final @Nullable Node node;
    /** The node whose line is reported: the value's own, or its parent's if it is absent. */
    private final Node position;
    private final AtomicInteger values;

    private Field(String source, String path, @Nullable Node node, Node position, AtomicInteger values) {
        this.source = source;
        this.path = path;
        this.node = node == null || YamlDocuments.isNull(node) ? null : node;
        this.position = position;
        this.values = values;
    }

    /** @param source the file or flag that the node is from */
    static Field root(String source, String path, Node node) {
        return new Field(source, path, node, node, new AtomicInteger());
    }

    private Field child(String childPath, @Nullable Node child) {
        count();
        return new Field(source, childPath, child, child == null ? position : child, values);
    }

    private void count() {
        if (values.incrementAndGet() > VALUES_MAX) {
            throw invalid("the pools have more than " + VALUES_MAX + " values");
        }
    }

    private String pathOf(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    boolean isAbsent() { return node == null; }

    boolean isScalar() { return node instanceof ScalarNode; }

    /** Whether YAML resolves the value to this type. */
    boolean is(Tag type) {
        return node != null && node.getTag().equals(type);
    }

    /** Returns the error for this field, as {@code FILE:LINE: PATH: REASON}. */
    IllegalArgumentException invalid(String reason) {
        String line = position.getStartMark() == null ? "" : ":" + (position.getStartMark().getLine() + 1);
        String message = source + line + ": " + (path.isEmpty() ? "" : path + ": ") + reason;
        return new IllegalArgumentException(message.replaceAll("\\p{Cntrl}", " "));
    }

    /** Rejects a part of this field if a validation has found problems with it. */
    String check(String text, List<String> problems) {
        if (!problems.isEmpty()) {
            throw invalid("'" + text + "' is not valid: " + problems.getFirst());
        }
        return text;
    }

    /** Rejects a part of this field unless it meets a requirement, such as "must be positive". */
    String check(String text, boolean valid, String requirement) {
        return check(text, valid ? List.of() : List.of(requirement));
    }

    /** Returns a required scalar. */
    String text() {
        if (!(node instanceof ScalarNode scalar)) {
            throw invalid(node == null ? "is required" : "must be a single value");
        }
        if (scalar.getValue().length() > TEXT_LENGTH_MAX) {
            throw invalid("is longer than " + TEXT_LENGTH_MAX + " characters");
        }
        return scalar.getValue();
    }

    /** Returns a required scalar that passes a validation. */
    String text(Function<String, List<String>> problems) {
        return check(text(), problems.apply(text()));
    }

    /** Returns an optional scalar that passes a validation. */
    String textOr(String otherwise, Function<String, List<String>> problems) {
        return isAbsent() ? otherwise : text(problems);
    }

    /** Returns a required decimal integer. */
    int number(int minimum, int maximum) {
        String text = text();
        int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        check(text, number >= minimum && number <= maximum, "must be a number from " + minimum + " to " + maximum);
        return number;
    }

    /** Returns the items of an optional list. */
    List<Field> items(int maximum) {
        if (node == null) {
            return List.of();
        }
        if (!(node instanceof SequenceNode sequence)) {
            throw invalid("must be a list");
        }
        if (sequence.getValue().size() > maximum) {
            throw invalid("has more than " + maximum + " items");
        }
        List<Field> items = new ArrayList<>();
        sequence.getValue().forEach(item -> items.add(child(path + "[" + items.size() + "]", item)));
        return items;
    }

    /** Returns the entries of an optional mapping, including those that {@code <<} merges into it. */
    Map<String, Field> entries(int maximum) {
        Map<String, Field> entries = new LinkedHashMap<>();
        if (node != null) {
            collect(node, entries, 0);
        }
        if (entries.size() > maximum) {
            throw invalid("has more than " + maximum + " entries");
        }
        return entries;
    }

    private void collect(Node from, Map<String, Field> entries, int depth) {
        if (!(from instanceof MappingNode mapping)) {
            throw invalid("must be a mapping");
        }
        if (depth > MERGE_DEPTH_MAX) {
            throw invalid("has more than " + MERGE_DEPTH_MAX + " levels of merge keys");
        }
        count();
        Set<String> keys = new HashSet<>();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            String key = child(path, entry.getKeyNode()).text();
            if (!keys.add(key)) {
                throw child(pathOf(key), entry.getKeyNode()).invalid("is given twice");
            }
            Node value = entry.getValueNode();
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                merged.addAll(value instanceof SequenceNode several ? several.getValue() : List.of(value));
            } else {
                entries.putIfAbsent(key, new Field(source, pathOf(key), value, entry.getKeyNode(), values));
            }
        }
        merged.forEach(other -> collect(other, entries, depth + 1));
    }

    /** Returns one field of a mapping, which may be absent. */
    Field field(String key) {
        return entries(VALUES_MAX).getOrDefault(key, child(pathOf(key), null));
    }

    /** Rejects a mapping with other fields than these, and returns the lookup of its fields by name. */
    Function<String, Field> fields(String... known) {
        Map<String, Field> entries = entries(VALUES_MAX);
        entries.forEach((key, field) -> {
            if (!List.of(known).contains(key)) {
                throw field.invalid("unknown field; known fields: " + String.join(", ", known));
            }
        });
        return key -> entries.getOrDefault(key, child(pathOf(key), null));
    }
}
