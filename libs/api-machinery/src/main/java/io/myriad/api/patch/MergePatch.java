package io.myriad.api.patch;

import java.util.Iterator;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;

/**
 * JSON merge patch (RFC 7386): objects are merged field by field, null removes a field, and any other value replaces
 * the old one. Unlike the RFC, but like the library that kube-apiserver uses, it also removes nulls from the objects in
 * a list that is added or replaces another list.
 */
public final class MergePatch {
    private MergePatch() {}

    /**
     * Applies a merge patch.
     *
     * @param document an object; not modified, but the result shares its unpatched parts
     * @param patch an object; not modified, and not shared with the result
     * @throws StatusException 400 if the patch is not an object
     */
    public static ObjectNode apply(JsonNode document, JsonNode patch) {
        if (!(patch instanceof ObjectNode) || !(document instanceof ObjectNode object)) {
            throw PatchFailures.malformed("Invalid JSON Patch");
        }
        return merge(object, patch);
    }

    private static ObjectNode merge(ObjectNode document, JsonNode patch) {
        ObjectNode result = document.objectNode().setAll(document);
        for (Map.Entry<String, JsonNode> change : patch.properties()) {
            String name = change.getKey();
            JsonNode value = change.getValue();
            if (value.isNull()) {
                result.remove(name);
            } else if (result.get(name) instanceof ObjectNode inner) {
                result.set(name, value.isObject() ? merge(inner, value) : value.deepCopy());
            } else {
                result.set(name, withoutNulls(value.deepCopy()));
            }
        }
        return result;
    }

    private static @Nullable JsonNode withoutNulls(JsonNode value) {
        if (value.isObject()) {
            Iterator<Map.Entry<String, JsonNode>> fields = value.properties().iterator();
            while (fields.hasNext()) {
                JsonNode field = fields.next().getValue();
                if (field.isNull()) {
                    fields.remove();
                } else {
                    withoutNulls(field);
                }
            }
        } else if (value.isArray()) {
            value.forEach(MergePatch::withoutNulls);
        }
        return value;
    }
}
