package io.myriad.apiserver.custom;

import java.util.function.BiConsumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.custom.Formats;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;

/** Traverses JSON schemas. */
final class Schemas {
    private Schemas() {}

    /** Visits each direct subschema with its relative path. */
    static void forEachBelow(JsonNode schema, BiConsumer<String, JsonNode> visitor) {
        schema.path("properties")
                .forEachEntry((name, property) -> visitor.accept(".properties[" + name + "]", property));
        for (String one : new String[]{"items", "additionalProperties", "not"}) {
            if (schema.path(one).isObject()) {
                visitor.accept("." + one, schema.path(one));
            }
        }
        for (String several : new String[]{"allOf", "anyOf", "oneOf"}) {
            for (int i = 0; i < schema.path(several).size(); i++) {
                visitor.accept("." + several + "[" + i + "]", schema.path(several).get(i));
            }
        }
    }

    /** Whether this version validates the {@code format} of a schema. */
    static boolean hasKnownFormat(JsonNode schema, Features features) {
        String type = text(schema, "type");
        String format = text(schema, "format");
        if (!type.isEmpty() && !type.equals("string")) {
            return features.isEnabled(Feature.NUMBER_FORMATS) && Formats.isKnown(format, type);
        }
        return Formats.isKnown(format, type)
                && (features.isEnabled(Feature.SHORT_AND_LONG_NAME_FORMATS) || !format.startsWith("k8s"));
    }

    /** Removes the formats that this version does not validate, from a schema and all schemas below it. */
    static void removeUnknownFormats(JsonNode schema, Features features) {
        if (schema instanceof ObjectNode object && !hasKnownFormat(schema, features)) {
            object.remove("format");
        }
        forEachBelow(schema, (path, below) -> removeUnknownFormats(below, features));
    }

    /** Whether a boolean keyword of the schema is true. */
    static boolean flag(JsonNode schema, String name) {
        return schema.path(name).booleanValue(false);
    }

    /** Returns a string keyword of the schema, or empty. */
    static String text(JsonNode schema, String name) {
        return schema.path(name).stringValue("");
    }

    /** Whether the keyword is present and not null. */
    static boolean has(JsonNode schema, String name) {
        return schema.hasNonNull(name);
    }
}
