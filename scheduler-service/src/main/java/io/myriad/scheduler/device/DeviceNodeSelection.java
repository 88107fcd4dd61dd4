package io.myriad.scheduler.device;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.scheduler.model.Node;

/**
 * The nodes that can use a device.
 *
 * @param name the only such node, or empty
 * @param all whether every node can
 * @param selector the {@code nodeSelector} in API format, to be copied to allocations; or null
 * @param selected the parsed node selector
 */
record DeviceNodeSelection(String name, boolean all, @Nullable JsonNode selector, NodeRequirement selected) {
    /** Reads {@code nodeName}, {@code allNodes} and {@code nodeSelector} of a slice or a device. */
    static DeviceNodeSelection of(JsonNode object) {
        JsonNode selector = object.get("nodeSelector");
        return new DeviceNodeSelection(object.path("nodeName").asString(""), object.path("allNodes").asBoolean(false),
                selector,
                selector == null ? NodeRequirement.NONE : NodeRequirement.of(LabelSelector.everything(), selector));
    }

    boolean isNone() { return name.isEmpty() && !all && selector == null; }

    boolean matches(Node node) {
        if (!name.isEmpty()) {
            return name.equals(node.name());
        }
        return all || selector != null && selected.matches(node.name(), node.labels());
    }
}
