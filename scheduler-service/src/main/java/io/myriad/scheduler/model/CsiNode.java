package io.myriad.scheduler.model;

import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * The CSI drivers of a node.
 *
 * @param limits the maximum number of attached volumes by driver
 */
public record CsiNode(Map<String, Integer> limits) {
    /** The value for a node without CSI drivers or without a CSINode. */
    public static final CsiNode NONE = new CsiNode(Map.of());
    private static final int UNLIMITED = Integer.MAX_VALUE;

    public CsiNode {
        limits = Map.copyOf(limits);
    }

    public static CsiNode read(JsonNode node) {
        Map<String, Integer> limits = new HashMap<>();
        for (JsonNode driver : node.path("spec").path("drivers")) {
            limits.put(driver.path("name").asString(""),
                    driver.path("allocatable").path("count").asInt(UNLIMITED));
        }
        return new CsiNode(limits);
    }

    /** Returns the maximum number of the driver's volumes that can be attached. */
    public int limit(String driver) {
        return limits.getOrDefault(driver, UNLIMITED);
    }

    public boolean limits(String driver) {
        return limit(driver) != UNLIMITED;
    }
}
