package io.myriad.cel;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.custom.Structural;

/** Estimates the maximum size of values from the limits in their schema, or from the maximum size of a request. */
public final class SchemaSizes {
    private static final long REQUEST_BYTES = 3 * 1024 * 1024;
    private static final int MAX_TIME_BYTES = 32;
    private static final int DATE_BYTES = 12;
    /** Maximum size of a character in UTF-8. */
    private static final int BYTES_OF_CHARACTER = 4;

    private SchemaSizes() {}

    /** Returns the maximum number of values of a schema that fit into a request. */
    public static double occurrences(Structural schema) {
        return REQUEST_BYTES / (smallest(schema) + 1);
    }

    /** Returns the range of the element or character count of the value at a path, or null if it is unknown. */
    static @Nullable EstimateRange at(Structural root, List<String> path) {
        Structural schema = root;
        for (String step : path) {
            Structural next = switch (step) {
                case "@items" -> schema.items();
                case "@values" -> schema.additional();
                default -> field(schema, step);
            };
            if (next == null) {
                return step.equals("@keys") && schema.additional() != null ? EstimateRange.NONE : null;
            }
            schema = next;
        }
        return new EstimateRange(0, elements(schema));
    }

    private static @Nullable Structural field(Structural schema, String identifier) {
        Structural plain = schema.properties().get(identifier);
        if (plain != null) {
            return plain;
        }
        for (Map.Entry<String, Structural> property : schema.properties().entrySet()) {
            if (Identifiers.escape(property.getKey()).equals(identifier)) {
                return property.getValue();
            }
        }
        return null;
    }

    private static long limit(Structural schema, String name, long defaultLimit) {
        JsonNode limit = schema.source().path(name);
        return limit.isNumber() ? Math.max(0, limit.asLong()) : defaultLimit;
    }

    private static long elements(Structural schema) {
        if (schema.intOrString()) {
            return characters(schema);
        }
        return switch (schema.type()) {
            case "array" -> schema.items() == null
                    ? 0
                    : limit(schema, "maxItems", (REQUEST_BYTES - 2) / (smallest(schema.items()) + 1));
            case "object" -> schema.additional() == null
                    ? 0
                    : limit(schema, "maxProperties", (REQUEST_BYTES - 2) / (smallest(schema.additional()) + 6));
            case "string" -> switch (schema.source().path("format").stringValue("")) {
                case "byte" -> limit(schema, "maxLength", REQUEST_BYTES - 2);
                case "duration", "date-time" -> MAX_TIME_BYTES;
                case "date" -> DATE_BYTES;
                default -> characters(schema);
            };
            default -> 0;
        };
    }

    private static long characters(Structural schema) {
        long limit = limit(schema, "maxLength", -1);
        if (limit >= 0) {
            return limit * BYTES_OF_CHARACTER;
        }
        long longest = 0;
        for (JsonNode value : schema.source().path("enum")) {
            longest = Math.max(longest, value.stringValue("").length());
        }
        boolean chosen = !schema.intOrString() && !schema.source().path("enum").isEmpty();
        return chosen ? longest : REQUEST_BYTES - 2;
    }

    /** Returns the size of the smallest valid value in JSON. */
    private static long smallest(Structural schema) {
        if (schema.intOrString()) {
            return 1;
        }
        return switch (schema.type()) {
            case "boolean" -> 4;
            case "string" -> switch (schema.source().path("format").stringValue("")) {
                case "duration" -> 3;
                case "date" -> DATE_BYTES;
                case "date-time" -> 21;
                default -> 2;
            };
            case "array" -> 2;
            case "object" -> {
                long bytes = 2;
                if (schema.additional() == null) {
                    for (JsonNode required : schema.source().path("required")) {
                        Structural property = schema.properties().get(required.stringValue(""));
                        if (property != null && property.defaultValue() == null) {
                            bytes += required.stringValue("").length() + smallest(property) + 4;
                        }
                    }
                }
                yield bytes;
            }
            default -> 1;
        };
    }
}
