package io.myriad.apiserver.kind.autoscaling;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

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

    /** Decodes one of the four annotations. Returns a missing node if it is absent or invalid, which upstream ignores. */
    public static JsonNode read(JsonNode object, String name) {
        JsonNode text = object.path("metadata").path("annotations").path(name);
        if (!text.isString()) {
            return MissingNode.getInstance();
        }
        ObjectType type = Schema.builtin().type("io.k8s.api.autoscaling." + switch (name) {
            case METRICS -> "v1.MetricSpec";
            case CURRENT_METRICS -> "v1.MetricStatus";
            case CONDITIONS -> "v1.HorizontalPodAutoscalerCondition";
            case BEHAVIOR -> "v2.HorizontalPodAutoscalerBehavior";
            default -> throw new IllegalArgumentException(name);
        });
        try {
            return name.equals(BEHAVIOR)
                    ? JsonReader.readAnnotation(text.stringValue(), type)
                    : JsonReader.readAnnotationList(text.stringValue(), type);
        } catch (StatusException _) {
            return MissingNode.getInstance();
        }
    }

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
