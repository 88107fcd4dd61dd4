package io.myriad.api.patch;

import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Computes the JSON merge patch with which kubectl applies a manifest to a custom resource. */
final class ThreeWayMergePatch {
    private ThreeWayMergePatch() {}

    /**
     * Returns a patch that shares nodes with the manifest.
     *
     * @param previous what was applied last; anything but an object counts as empty
     * @param live what is stored; anything but an object counts as empty
     */
    static ObjectNode create(JsonNode previous, ObjectNode manifest, JsonNode live) {
        ObjectNode patch = removals(previous, manifest);
        for (Map.Entry<String, JsonNode> field : manifest.properties()) {
            String name = field.getKey();
            JsonNode value = field.getValue();
            if (value instanceof ObjectNode object) {
                ObjectNode inner = create(previous.path(name), object, live.path(name));
                if (!inner.isEmpty() || (object.isEmpty() && !live.path(name).isObject())) {
                    patch.set(name, inner);
                }
            } else if (!value.equals((value.isNull() ? previous : live).path(name))) {
                // A null is sent only when it is new in the manifest, so it does not undo what others set later.
                patch.set(name, value);
            }
        }
        return patch;
    }

    /** Returns a patch that removes the fields that were applied last and are no longer in the manifest. */
    static ObjectNode removals(JsonNode previous, ObjectNode manifest) {
        ObjectNode patch = manifest.objectNode();
        for (String name : previous.propertyNames()) {
            if (!manifest.has(name)) {
                patch.putNull(name);
            }
        }
        return patch;
    }
}
