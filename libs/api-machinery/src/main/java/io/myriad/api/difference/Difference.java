package io.myriad.api.difference;

import java.util.List;

import tools.jackson.databind.JsonNode;

/** What a forbidden change would have changed. */
public final class Difference {
    private Difference() {}

    /**
     * The differing lines of two values, with three lines around them.
     *
     * @param type upstream's name of their type, such as {@code PodSpec}
     */
    public static String between(String type, JsonNode before, JsonNode after) {
        return new LineDifference(lines(type, before), lines(type, after)).text();
    }

    /** A value as errors show it; see {@link #between}. */
    public static JsonNode shown(String type, JsonNode value) {
        return InternalTypes.show(type, value);
    }

    private static List<String> lines(String type, JsonNode value) {
        return IndentedJson.lines(InternalTypes.show(type, value));
    }
}
