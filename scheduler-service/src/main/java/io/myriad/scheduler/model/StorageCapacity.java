package io.myriad.scheduler.model;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.value.Quantity;

/**
 * The cached fields of a CSIStorageCapacity: the storage available to a StorageClass in one topology segment.
 *
 * @param nodes selects the nodes of the segment
 * @param bytes the available capacity
 * @param largestVolumeBytes the maximum size of a new volume
 */
public record StorageCapacity(String className, LabelSelector nodes, long bytes, long largestVolumeBytes) {
    public static StorageCapacity read(JsonNode object) {
        long bytes = bytes(object.path("capacity"), -1);
        return new StorageCapacity(object.path("storageClassName").asString(""),
                LabelSelector.of(object.get("nodeTopology")), Math.max(bytes, 0),
                bytes(object.path("maximumVolumeSize"), bytes));
    }

    private static long bytes(JsonNode quantity, long fallback) {
        return quantity.isMissingNode() ? fallback : Quantity.parse(quantity.asString()).value();
    }
}
