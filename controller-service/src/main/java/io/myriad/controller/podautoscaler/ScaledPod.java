package io.myriad.controller.podautoscaler;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.Conditions;

/**
 * A pod of the scale target.
 *
 * @param startTime its {@code status.startTime}, or null
 * @param readiness its Ready condition, or null
 */
record ScaledPod(String name, String phase, boolean terminating, @Nullable Instant startTime,
        @Nullable Readiness readiness, JsonNode spec) {
    /** The status and last transition time of a Ready condition. */
    record Readiness(String status, Instant since) {}

    static ScaledPod of(JsonNode pod) {
        JsonNode status = pod.path("status");
        ObjectNode condition = Conditions.find(status, "Ready");
        return new ScaledPod(pod.path("metadata").path("name").asString(""), status.path("phase").asString("Pending"),
                pod.path("metadata").has("deletionTimestamp"), time(status.path("startTime")),
                condition == null ? null : readiness(condition), pod.path("spec"));
    }

    private static Readiness readiness(ObjectNode condition) {
        Instant since = time(condition.path("lastTransitionTime"));
        return new Readiness(condition.path("status").asString(""),
                since == null ? Instant.EPOCH : since);
    }

    private static @Nullable Instant time(JsonNode text) {
        return text.isString() ? Timestamps.parse(text.asString()) : null;
    }

    boolean isReady() { return phase.equals("Running") && readiness != null && readiness.status.equals("True"); }

    /**
     * Returns the pod's request for a resource, in milli-units.
     *
     * @param container the only container to count, or empty for all
     */
    long requested(String resource, String container) throws MetricException {
        JsonNode ofPod = spec.path("resources").path("requests");
        if (container.isEmpty() && (ofPod.has("cpu") || ofPod.has("memory"))) {
            if (!ofPod.has(resource)) {
                throw new MetricException("missing pod-level request for " + resource + " in Pod " + name);
            }
            return Quantity.parse(ofPod.path(resource).asString()).milliValue();
        }
        long sum = 0;
        boolean found = false;
        for (String list : new String[]{"containers", "initContainers"}) {
            for (JsonNode one : spec.path(list)) {
                String its = one.path("name").asString("");
                boolean runs = list.equals("containers") || one.path("restartPolicy").asString("").equals("Always");
                if (runs && (container.isEmpty() || container.equals(its))) {
                    JsonNode request = one.path("resources").path("requests").path(resource);
                    if (request.isMissingNode()) {
                        throw new MetricException(
                                "missing request for " + resource + " in container " + its + " of Pod " + name);
                    }
                    sum += Quantity.parse(request.asString()).milliValue();
                    found = true;
                }
            }
        }
        if (!found && !container.isEmpty()) {
            throw new MetricException("container " + container + " not found in Pod " + name);
        }
        return sum;
    }
}
