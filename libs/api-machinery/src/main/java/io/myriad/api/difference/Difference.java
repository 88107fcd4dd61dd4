package io.myriad.api.difference;

import java.util.List;

import tools.jackson.databind.JsonNode;

/** Renders the diff that upstream includes in errors about changes to immutable fields. */
public final class Difference {
    private Difference() {}

    /**
     * Returns a unified diff of two values with three lines of context.
     *
     * @param type upstream's name of their type, such as {@code PodSpec}
     */
    public static String between(String type, JsonNode before, JsonNode after) {
        return new LineDifference(lines(type, before), lines(type, after)).text();
    }

    /** Converts a value to the form in which errors print it; see {@link #between}. */
    public static JsonNode shown(String type, JsonNode value) {
        return InternalTypes.show(type, value);
    }

    private static List<String> lines(String type, JsonNode value) {
        return IndentedJson.lines(InternalTypes.show(type, value));
    }
}
