package io.myriad.controller.pods;

import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.JsonValues;

/**
 * Compares and hashes pod templates.
 *
 * <p>As upstream, a Deployment's ReplicaSet is identified by template equality, not by name, so ReplicaSets created by
 * upstream's controller are adopted unchanged. Only the name of a new one uses the hash, which differs from upstream's:
 * that hashes the printed form of a Go struct, which changes between releases and cannot be reproduced here. See
 * {@code docs/design/controllers.md}.
 */
public final class PodTemplates {
    public static final String HASH_LABEL = "pod-template-hash";
    private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    private PodTemplates() {}

    /** Whether two templates are equal, ignoring the {@code pod-template-hash} label. */
    public static boolean equal(JsonNode left, JsonNode right) {
        return JsonValues.equal(comparable(left), comparable(right));
    }

    private static JsonNode comparable(JsonNode template) {
        JsonNode copy = template.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            if (metadata.path("labels") instanceof ObjectNode labels) {
                labels.remove(HASH_LABEL);
            }
            if (metadata.path("labels").isEmpty()) {
                metadata.remove("labels");
            }
            if (metadata.path("creationTimestamp").isNull()) {
                metadata.remove("creationTimestamp");
            }
        }
        // Templates that were stored without this default get it with their next update.
        for (JsonNode reference : copy.findValues("fileKeyRef")) {
            if (reference instanceof ObjectNode object && !object.path("optional").booleanValue(false)) {
                object.remove("optional");
            }
        }
        withoutEmptyLists(copy);
        return copy;
    }

    /** Removes nulls and empty lists, which the API treats as unset. */
    private static void withoutEmptyLists(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().removeIf(entry -> entry.getValue().isArray() && entry.getValue().isEmpty()
                    || entry.getValue().isNull());
        }
        node.forEach(PodTemplates::withoutEmptyLists);
    }

    /**
     * Returns the {@code pod-template-hash}: 32-bit FNV-1a over the template as JSON with sorted keys and then the
     * collision count, encoded by {@link #name}.
     *
     * @param collisions the Deployment's {@code status.collisionCount}, or null
     */
    public static String hash(JsonNode template, @Nullable Integer collisions) {
        StringBuilder text = new StringBuilder(1024);
        canonical(comparable(template), text);
        int hash = FNV_OFFSET;
        for (byte b : text.toString().getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ b & 0xff) * FNV_PRIME;
        }
        if (collisions != null) {
            for (int i = 0; i < 8; i++) {
                hash = (hash ^ (i < 4 ? collisions >>> 8 * i & 0xff : 0)) * FNV_PRIME;
            }
        }
        return name(hash);
    }

    /** Encodes the decimal digits of a hash in an alphabet without vowels, which cannot spell words. */
    public static String name(int hash) {
        StringBuilder safe = new StringBuilder(10);
        Integer.toUnsignedString(hash).chars().forEach(c -> safe.append(ALPHABET.charAt(c % ALPHABET.length())));
        return safe.toString();
    }

    private static void canonical(JsonNode node, StringBuilder out) {
        if (node instanceof ObjectNode object) {
            TreeMap<String, JsonNode> sorted = new TreeMap<>();
            object.properties().forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
            out.append('{');
            sorted.forEach((key, value) -> {
                out.append('"').append(key).append("\":");
                canonical(value, out);
                out.append(',');
            });
            out.append('}');
        } else if (node instanceof ArrayNode array) {
            out.append('[');
            array.forEach(element -> {
                canonical(element, out);
                out.append(',');
            });
            out.append(']');
        } else {
            out.append(node);
        }
    }
}
