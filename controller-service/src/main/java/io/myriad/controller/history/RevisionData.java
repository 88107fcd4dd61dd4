package io.myriad.controller.history;

import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.controller.pods.PodTemplates;

/**
 * The data of a ControllerRevision: a strategic merge patch that restores the template, as {@code kubectl rollout undo}
 * applies it. Its bytes and hash match upstream's, so a StatefulSet's revisions get the same names.
 */
final class RevisionData {
    /** The directive field of a strategic merge patch. */
    static final String DIRECTIVE = "$patch";
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;
    /** Leaves room for the hash in the 253 characters of a name. */
    private static final int PREFIX_CHARS_MAX = 223;

    private RevisionData() {}

    /** Returns the patch for a template, with sorted keys. */
    static ObjectNode of(JsonNode template) {
        ObjectNode replacing = template.deepCopy().asObject().put(DIRECTIVE, "replace");
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("spec").set("template", sorted(replacing));
        return patch;
    }

    private static JsonNode sorted(JsonNode node) {
        if (node instanceof ObjectNode object) {
            TreeMap<String, JsonNode> fields = new TreeMap<>();
            object.properties().forEach(field -> fields.put(field.getKey(), sorted(field.getValue())));
            ObjectNode copy = object.objectNode();
            fields.forEach(copy::set);
            return copy;
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = array.arrayNode(array.size());
            array.forEach(element -> copy.add(sorted(element)));
            return copy;
        }
        return node;
    }

    /**
     * Returns the 32-bit FNV-1 hash of the patch and the collision count.
     *
     * @param collisions the {@code collisionCount}, or null
     */
    static String hash(ObjectNode data, @Nullable Integer collisions) {
        int hash = fnv(FNV_OFFSET, JsonWriter.write(data));
        if (collisions != null) {
            hash = fnv(hash, collisions.toString().getBytes(StandardCharsets.US_ASCII));
        }
        return PodTemplates.name(hash);
    }

    private static int fnv(int start, byte[] bytes) {
        int hash = start;
        for (byte one : bytes) {
            hash = hash * FNV_PRIME ^ one & 0xff;
        }
        return hash;
    }

    /** Returns the name of a ControllerRevision. */
    static String name(String owner, String hash) {
        return owner.substring(0, Math.min(PREFIX_CHARS_MAX, owner.length())) + "-" + hash;
    }
}
