package io.myriad.apiserver.kind.autoscaling;

import java.util.List;

import tools.jackson.databind.node.ObjectNode;

/**
 * The round-trip annotations in which {@code autoscaling/v1} carries the fields that it lacks. They are dropped when an
 * object is written in any other version.
 */
public final class AutoscalerAnnotations {
    private static final String PREFIX = "autoscaling.alpha.kubernetes.io/";
    public static final String METRICS = PREFIX + "metrics";
    public static final String BEHAVIOR = PREFIX + "behavior";
    public static final String CONDITIONS = PREFIX + "conditions";
    public static final String CURRENT_METRICS = PREFIX + "current-metrics";
    private static final List<String> ALL = List.of(METRICS, BEHAVIOR, CONDITIONS, CURRENT_METRICS,
            PREFIX + "scale-down-tolerance", PREFIX + "scale-up-tolerance");

    private AutoscalerAnnotations() {}

    /** Removes all round-trip annotations from an object. */
    public static void drop(ObjectNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata
                && metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove(ALL);
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
    }
}
