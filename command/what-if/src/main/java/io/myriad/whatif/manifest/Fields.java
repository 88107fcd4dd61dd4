package io.myriad.whatif.manifest;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.JsonValues;

/** Compares the fields of objects. */
final class Fields {
    private Fields() {}

    /** Whether an object has all fields of another, with the same values. */
    static boolean contains(JsonNode whole, JsonNode part) {
        return missing(part, whole).isEmpty();
    }

    /**
     * Returns the paths of the fields of {@code part} that {@code whole} lacks, or has with another value. Lists of
     * different lengths differ as a whole. A null or an empty list equals an absent field.
     */
    static List<String> missing(JsonNode part, JsonNode whole) {
        List<String> paths = new ArrayList<>();
        collect(part, whole, "", paths);
        return paths;
    }

    private static void collect(JsonNode part, JsonNode whole, String path, List<String> paths) {
        if (part.isObject() && whole.isObject()) {
            part.forEachEntry((name, value) -> collect(value, whole.path(name),
                    path.isEmpty() ? name : path + "." + name, paths));
        } else if (part.isArray() && whole.isArray() && part.size() == whole.size()) {
            for (int i = 0; i < part.size(); i++) {
                collect(part.path(i), whole.path(i), path + "[" + i + "]", paths);
            }
        } else if (!(isAbsent(part) && isAbsent(whole)) && !JsonValues.equal(part, whole)) {
            paths.add(path);
        }
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull() || (value.isArray() && value.isEmpty());
    }
}
