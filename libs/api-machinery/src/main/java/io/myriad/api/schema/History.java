package io.myriad.api.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.version.KubernetesVersion;

/** The files {@code history/VERSION.json}, each with the merge patches that turn the next version's tables into its own. */
public final class History {
    private History() {}

    /** Returns the patches of a table that lead from the latest version to this one, in order. */
    public static List<JsonNode> patches(KubernetesVersion version, String table) {
        return files(version).stream().map(file -> OperationTable.readTree(file).path(table)).toList();
    }

    /** Returns the names of the files that lead from the latest version to this one, in order. */
    static List<String> files(KubernetesVersion version) {
        return KubernetesVersion.SUPPORTED.reversed().stream().skip(1).filter(older -> older.minor() >= version.minor())
                .map(older -> "history/" + older + ".json").toList();
    }

    /** Applies a JSON merge patch to an object that {@link TableText} has parsed, and returns the result. */
    @SuppressWarnings("unchecked") // the tables' objects have string keys
    static Map<String, Object> merged(Map<String, Object> object, Map<String, Object> patch) {
        Map<String, Object> result = new LinkedHashMap<>(object);
        patch.forEach((key, value) -> {
            if (value.equals(TableText.NULL)) {
                result.remove(key);
            } else if (value instanceof Map<?, ?> nested) {
                result.put(key,
                        merged((Map<String, Object>) result.getOrDefault(key, Map.of()), (Map<String, Object>) nested));
            } else {
                result.put(key, value);
            }
        });
        return result;
    }
}
