package io.myriad.bench;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.terminal.UserError;

/** Reads the fields of a mapping in the file of a load. Errors are {@link UserError}s that name the field. */
public final class Fields {
    private final JsonNode mapping;
    private final String prefix;

    /** @param prefix the mapping's path with a trailing dot, or empty */
    public Fields(JsonNode mapping, String prefix, Set<String> known) {
        this.mapping = mapping;
        this.prefix = prefix;
        for (String name : mapping.propertyNames()) {
            if (!known.contains(name)) {
                throw invalid(name, "is not expected here; the fields are " + String.join(", ", new TreeSet<>(known)));
            }
        }
    }

    public UserError invalid(String name, String problem) {
        return new UserError(prefix + name + " " + problem);
    }

    public String text(String name, String preset) {
        if (mapping.has(name) && !mapping.get(name).isString()) {
            throw invalid(name, "must be a string");
        }
        return mapping.path(name).asString(preset);
    }

    public boolean flag(String name) {
        if (mapping.has(name) && !mapping.get(name).isBoolean()) {
            throw invalid(name, "must be true or false");
        }
        return mapping.path(name).asBoolean(false);
    }

    public Optional<ObjectNode> mapping(String name) {
        if (mapping.has(name) && !mapping.get(name).isObject()) {
            throw invalid(name, "must be a mapping");
        }
        return mapping.optional(name).map(JsonNode::asObject);
    }

    /** Returns a number, which is {@code min} by default. */
    public int number(String name, int min, int max) {
        JsonNode value = mapping.path(name);
        if (mapping.has(name) && !(value.isIntegralNumber() && value.canConvertToInt() && value.intValue() >= min
                && value.intValue() <= max)) {
            throw invalid(name, "must be a number from " + min + " to " + max);
        }
        return value.asInt(min);
    }

    /** Returns the constant whose name in lower case is the field's value. */
    public <T extends Enum<T>> T choice(String name, T[] constants, String preset) {
        String text = text(name, preset);
        return Stream.of(constants).filter(constant -> key(constant).equals(text)).findFirst().orElseThrow(
                () -> invalid(name, "must be one of " + Stream.of(constants).map(Fields::key).toList()));
    }

    public static String key(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
