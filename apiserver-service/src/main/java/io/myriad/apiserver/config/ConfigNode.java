package io.myriad.apiserver.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.GoDuration;

/**
 * A value in a configuration file, with its field path. A mapping is read through {@link #fields}, which rejects
 * unknown fields, and no accessor converts between types. Null is the same as an absent field. All methods report
 * problems as an {@link IllegalArgumentException} that names the field. Errors about types show no value, which may be
 * a key. Immutable.
 */
public final class ConfigNode {
    private final JsonNode value;
    private final String path;

    private ConfigNode(JsonNode value, String path) {
        this.value = value;
        this.path = path;
    }

    /** Returns the root of a document. */
    public static ConfigNode of(JsonNode document) {
        return new ConfigNode(document, "");
    }

    /** A mapping whose field names have been checked. */
    public final class Fields {
        private final List<String> known;

        private Fields(List<String> known) {
            this.known = known;
        }

        /** Returns a field, which must be one of the declared ones. */
        public ConfigNode at(String name) {
            if (!known.contains(name)) {
                throw new IllegalStateException("undeclared field " + name);
            }
            return child(name);
        }
    }

    /** Reads this value as a mapping, rejecting fields other than these. An absent mapping is empty. */
    public Fields fields(String... names) {
        require(!isSet() || value.isObject(), "must be a mapping");
        List<String> known = List.of(names);
        for (String name : value.propertyNames()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("unknown field \"" + child(name).path + "\"; "
                        + (known.isEmpty() ? "there are no fields here" : "expected " + String.join(", ", known)));
            }
        }
        return new Fields(known);
    }

    /**
     * Reads this value as a versioned object with {@code apiVersion}, {@code kind} and these fields.
     *
     * @param types the accepted types as {@code APIVERSION KIND}, the current one first
     */
    public Fields document(List<String> types, String... names) {
        require(value.isObject(), "must be a mapping");
        String type = child("apiVersion").text() + " " + child("kind").text();
        // If the type is missing, check the field names first: a misspelled key is the more useful error.
        if (!types.contains(type) && child("apiVersion").isSet() && child("kind").isSet()) {
            throw unexpected(types, type);
        }
        Fields fields = fields(Stream.concat(Stream.of("apiVersion", "kind"), Stream.of(names)).toArray(String[]::new));
        if (!types.contains(type)) {
            throw unexpected(types, type);
        }
        return fields;
    }

    private IllegalArgumentException unexpected(List<String> types, String found) {
        return invalid("expected apiVersion and kind \"" + types.getFirst() + "\", found \"" + found.strip() + "\"");
    }

    private ConfigNode child(String name) {
        return new ConfigNode(value.path(name), path.isEmpty() ? name : path + "." + name);
    }

    /** Whether the value is present and not null. */
    public boolean isSet() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Reads this value as a string; empty if it is absent. */
    public String text() {
        require(!isSet() || value.isString(), "must be a string");
        return value.stringValue("");
    }

    /** Reads this value as a non-empty string. */
    public String requiredText() {
        require(!text().isEmpty(), "is required");
        return text();
    }

    /** Reads this value as one of these strings. */
    public String oneOf(List<String> supported) {
        require(supported.contains(requiredText()), "must be " + String.join(" or ", supported));
        return text();
    }

    /** Reads this value as a duration such as {@code 30s}; zero if it is absent. */
    public Duration duration() {
        String text = text();
        try {
            return isSet() ? Duration.ofNanos(GoDuration.parse(text)) : Duration.ZERO;
        } catch (IllegalArgumentException _) {
            throw invalid("must be a duration such as 3s");
        }
    }

    /** Reads this value as a mapping of strings; empty if it is absent. */
    public Map<String, String> textsByKey() {
        require(!isSet() || value.isObject(), "must be a mapping");
        return value.propertyNames().stream()
                .collect(Collectors.toUnmodifiableMap(key -> key, key -> child(key).text()));
    }

    /** Reads this value as an integer. */
    public long number() {
        require(value.isIntegralNumber() && value.canConvertToLong(), "must be an integer");
        return value.longValue();
    }

    /** Reads this value as a boolean; false if it is absent. */
    public boolean flag() {
        require(!isSet() || value.isBoolean(), "must be true or false");
        return value.booleanValue(false);
    }

    /** Reads this value as a list; empty if it is absent. */
    public List<ConfigNode> items() {
        require(!isSet() || value.isArray(), "must be a list");
        List<ConfigNode> items = new ArrayList<>(value.size());
        for (JsonNode item : value) {
            items.add(new ConfigNode(item, path + "[" + items.size() + "]"));
        }
        return items;
    }

    /** Reads this value as a non-empty list. */
    public List<ConfigNode> requiredItems() {
        List<ConfigNode> items = items();
        require(!items.isEmpty(), "at least one is required");
        return items;
    }

    /** Reads this value as a list of strings. */
    public List<String> texts() {
        return items().stream().map(ConfigNode::text).toList();
    }

    /** Returns the string, which must be non-empty and not in {@code seen}, and adds it to {@code seen}. */
    public String uniqueText(Set<String> seen) {
        String text = requiredText();
        require(seen.add(text), "duplicate value \"" + text + "\"");
        return text;
    }

    /** Rejects the value unless a condition holds. */
    public void require(boolean condition, String problem) {
        if (!condition) {
            throw invalid(problem);
        }
    }

    /** Rejects the value if a validation found problems. */
    public void requireNone(Collection<String> problems) {
        require(problems.isEmpty(), String.join(", ", problems));
    }

    /** Returns an exception for a problem with this value, prefixed with its field path. */
    public IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(path.isEmpty() ? problem : path + ": " + problem);
    }
}
