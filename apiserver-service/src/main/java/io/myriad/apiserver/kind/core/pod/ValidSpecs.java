package io.myriad.apiserver.kind.core.pod;

import java.util.Map;

import com.github.benmanes.caffeine.cache.Cache;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.Check;

/**
 * Validates the spec of new pods once per template. The pods of a template differ only in the random name of their
 * token volume, and replacing one valid name by another throughout a spec keeps it valid. Thread-safe.
 */
final class ValidSpecs {
    /** The limit for the encoded size of the cached specs. Their trees take about ten times as much. */
    private static final int MAX_ENCODED_BYTES = 512 << 10;

    private record Valid(JsonNode spec, String tokenVolume, int bytes) {}

    /** The first valid spec for each {@code generateName}. */
    private final Cache<String, Valid> specs = Caches.withMaximumWeight(MAX_ENCODED_BYTES,
            (prefix, valid) -> prefix.length() + valid.bytes);

    /** Reports the same errors as {@link PodSpecValidation}. */
    void validate(String generateName, Check spec) {
        Valid known = specs.getIfPresent(generateName);
        String volume = tokenVolume(spec.value());
        if (known != null && known.tokenVolume.length() == volume.length()
                && new Renaming(known.tokenVolume, volume).maps(known.spec, spec.value())) {
            return;
        }
        int errors = spec.errorCount();
        PodSpecValidation.validate(spec, false);
        if (known == null && !generateName.isEmpty() && spec.errorCount() == errors) {
            specs.put(generateName, new Valid(spec.value().deepCopy(), volume, JsonWriter.write(spec.value()).length));
        }
    }

    /** Returns the name of the token volume, which admission adds last; empty if there is no valid one. */
    private static String tokenVolume(JsonNode spec) {
        JsonNode volumes = spec.path("volumes");
        String name = volumes.path(volumes.size() - 1).path("name").stringValue("");
        return name.startsWith(Names.TOKEN_VOLUME_PREFIX) && Names.dns1123Label(name).isEmpty() ? name : "";
    }

    /** Replaces a name in all fields called {@code name}. Neither name may occur anywhere else. */
    private record Renaming(String from, String to) {
        boolean maps(JsonNode known, JsonNode value) {
            if (known.getNodeType() != value.getNodeType() || known.size() != value.size()) {
                return false;
            }
            if (known.isObject()) {
                for (Map.Entry<String, JsonNode> field : known.properties()) {
                    if (!mapsField(field.getKey(), field.getValue(), value.path(field.getKey()))) {
                        return false;
                    }
                }
                return true;
            }
            for (int i = 0; i < known.size(); i++) {
                if (!maps(known.get(i), value.get(i))) {
                    return false;
                }
            }
            return known.isArray() || (known.equals(value) && (from.equals(to) || !(is(known, from) || is(known, to))));
        }

        private boolean mapsField(String field, JsonNode known, JsonNode value) {
            return (field.equals("name") && is(known, from)) ? is(value, to) : maps(known, value);
        }

        private static boolean is(JsonNode value, String text) {
            return value.isString() && value.stringValue().equals(text);
        }
    }
}
