package io.myriad.hollow.model;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reduces the spec of a pod that is assumed to be healthy. */
final class HealthySpec {
    private static final List<String> CONTAINER_FIELDS = List.of("startupProbe", "livenessProbe", "readinessProbe",
            "lifecycle", "imagePullPolicy");
    private static final List<String> VARIABLES = List.of("env", "envFrom");

    private HealthySpec() {}

    /**
     * Returns a copy without probes, hooks and a deadline.
     *
     * @param withReferences whether it keeps its references to objects other than claims
     */
    static JsonNode of(JsonNode spec, boolean withReferences) {
        ObjectNode healthy = spec.deepCopy().asObject();
        healthy.remove("activeDeadlineSeconds");
        for (Container.Kind kind : Container.Kind.values()) {
            healthy.path(kind.list).forEach(container -> container.asObject().remove(CONTAINER_FIELDS)
                    .remove(withReferences ? List.of() : VARIABLES));
        }
        if (!withReferences) {
            healthy.path("volumes")
                    .forEach(volume -> volume.asObject().retain("name", "persistentVolumeClaim", "ephemeral"));
        }
        return healthy;
    }
}
