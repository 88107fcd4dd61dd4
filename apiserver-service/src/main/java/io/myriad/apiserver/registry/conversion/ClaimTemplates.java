package io.myriad.apiserver.registry.conversion;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * Sets {@code apiVersion} and {@code kind} on a StatefulSet's {@code volumeClaimTemplates}, which protobuf storage
 * omits.
 */
final class ClaimTemplates implements Conversion {
    @Override
    public ObjectNode toServed(ObjectNode stored) {
        if (stored.path("spec").get("volumeClaimTemplates") instanceof ArrayNode templates) {
            for (int i = 0; i < templates.size(); i++) {
                ObjectNode typed = JsonNodes.FACTORY.objectNode();
                typed.put("kind", "PersistentVolumeClaim").put("apiVersion", "v1");
                typed.setAll((ObjectNode) templates.get(i));
                templates.set(i, typed);
            }
        }
        return stored;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        return served;
    }
}
