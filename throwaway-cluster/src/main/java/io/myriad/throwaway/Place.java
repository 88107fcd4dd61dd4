package io.myriad.throwaway;

import com.fasterxml.jackson.annotation.JsonValue;

/**
 * Where an object is defined.
 *
 * @param line its first line; 0 if that is unknown
 * @param template the chart's template from which the file's document was rendered; empty if there is none
 */
public record Place(String file, int line, String template) {
    /** Returns a place without a line. */
    public static Place of(String file) {
        return new Place(file, 0, "");
    }

    @JsonValue
    @Override
    public String toString() {
        return file + (line == 0 ? "" : ":" + line) + (template.isEmpty() ? "" : " (" + template + ")");
    }
}
