package io.myriad.apiserver.kind.core.pod;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.cache.LruCache;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.Encoded;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.Check;

/**
 * Validates the spec of new pods once per template. The pods of a template differ only in the random name of their
 * token volume, and replacing one valid name by another throughout a spec keeps it valid. Thread-safe.
 */
final class ValidSpecs {
    /** The limit for the encoded size of the cached specs and their templates. Decoded parts take more. */
    private static final int HEAP_DIVISOR = 256;
    private static final int MIN_ENCODED_BYTES = 1 << 20;

    /**
     * @param spec missing until a second pod is created
     * @param hasWarnings whether the spec causes any
     * @param misses counts the other valid specs with the same {@code generateName}
     */
    private record Valid(JsonNode spec, String tokenVolume, boolean hasWarnings, AtomicInteger misses) {
        boolean matches(JsonNode other) {
            String volume = ValidSpecs.tokenVolume(other);
            return !spec.isMissingNode() && tokenVolume.length() == volume.length()
                    && new Renaming(tokenVolume, volume).maps(spec, other);
        }
    }

    /** A valid spec for each {@code generateName}. */
    private final LruCache<String, Valid> specs = LruCache.withPartOfHeap(HEAP_DIVISOR, MIN_ENCODED_BYTES);

    /** Reports the same errors as {@link PodSpecValidation}. */
    void validate(String generateName, Check spec) {
        Valid known = specs.get(generateName);
        if (known != null && known.matches(spec.value())) {
            return;
        }
        int errors = spec.errorCount();
        PodSpecValidation.validate(spec, false);
        if (generateName.isEmpty() || spec.errorCount() != errors) {
            return;
        }
        if (known == null) {
            // The first pod may be the only one, and only later ones have the encoded parts of their template.
            specs.put(generateName, new Valid(MissingNode.getInstance(), "", true, new AtomicInteger()),
                    generateName.length());
        } else if (Integer.bitCount(known.misses.incrementAndGet()) == 1) {
            // A spec is replaced ever more rarely, since the pods of a DaemonSet all differ.
            Copier copier = new Copier();
            Valid valid = new Valid(copier.copy(spec.value()), tokenVolume(spec.value()),
                    !PodWarnings.ofSpec(spec.value()).isEmpty(), known.misses);
            specs.put(generateName, valid,
                    (long) generateName.length() + JsonWriter.write(spec.value()).length + copier.retainedBytes);
        }
    }

    /** Returns the same warnings as {@link PodWarnings#ofSpec}. */
    List<String> warnings(String generateName, JsonNode spec) {
        Valid known = specs.get(generateName);
        return known != null && !known.hasWarnings && known.matches(spec) ? List.of() : PodWarnings.ofSpec(spec);
    }

    /** Copies a spec. Only the parts that name no token volume stay encoded, so they can be compared as bytes. */
    private static final class Copier {
        /** The size of the template that those parts belong to. */
        private int retainedBytes;

        JsonNode copy(JsonNode value) {
            Encoded part = JsonNodes.encoded(value);
            if (part != null && !new String(part.data(), part.offset(),
                    part.length(), StandardCharsets.ISO_8859_1).contains(Names.TOKEN_VOLUME_PREFIX)) {
                retainedBytes = Math.max(retainedBytes, part.data().length);
                return value.deepCopy();
            }
            if (value.isObject()) {
                ObjectNode object = JsonNodes.FACTORY.objectNode();
                value.forEachEntry((name, field) -> object.set(name, copy(field)));
                return object;
            }
            if (value.isArray()) {
                ArrayNode array = JsonNodes.FACTORY.arrayNode(value.size());
                value.forEach(element -> array.add(copy(element)));
                return array;
            }
            return value;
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
            if (JsonNodes.haveSameEncoding(known, value)) {
                return true;
            }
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
