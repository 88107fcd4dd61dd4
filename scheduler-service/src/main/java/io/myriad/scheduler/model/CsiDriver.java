package io.myriad.scheduler.model;

import tools.jackson.databind.JsonNode;

/**
 * The cached fields of a CSIDriver.
 *
 * @param tracksCapacity {@code storageCapacity}: whether it publishes CSIStorageCapacity objects
 * @param needsNode {@code preventPodSchedulingIfMissing}: whether pods with its volumes need a node that has the driver
 */
public record CsiDriver(boolean tracksCapacity, boolean needsNode) {
    public static CsiDriver read(JsonNode driver) {
        JsonNode spec = driver.path("spec");
        return new CsiDriver(spec.path("storageCapacity").asBoolean(false),
                spec.path("preventPodSchedulingIfMissing").asBoolean(false));
    }
}
