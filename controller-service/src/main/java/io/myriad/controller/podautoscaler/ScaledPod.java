package io.myriad.controller.podautoscaler;

import java.time.Instant;
import java.util.Iterator;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;
import io.myriad.controller.model.Pod;

/**
 * A pod of the scale target.
 *
 * @param startTime its {@code status.startTime}, or null
 * @param readiness its Ready condition, or null
 * @param containerNames the names of the containers of {@code spec}, followed by those of its init containers
 */
record ScaledPod(String name, String phase, boolean terminating, @Nullable Instant startTime,
        @Nullable Readiness readiness, List<String> containerNames, JsonNode spec) {
    /** The status and last transition time of a Ready condition. */
    record Readiness(String status, Instant since) {}

    static ScaledPod of(Pod pod) {
        Pod.Startup startup = pod.startup();
        String ready = startup.readyStatus();
        return new ScaledPod(pod.meta().name(), pod.phase().isEmpty() ? "Pending" : pod.phase(),
                pod.meta().terminating(),
                startup.startSeconds() == 0 ? null : Instant.ofEpochSecond(startup.startSeconds()),
                ready == null ? null : new Readiness(ready, Instant.ofEpochSecond(startup.readyChangedSeconds())),
                pod.containerNames(), pod.quotaSpec());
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
        Iterator<String> names = containerNames.iterator();
        for (String list : new String[]{"containers", "initContainers"}) {
            for (JsonNode one : spec.path(list)) {
                String its = names.next();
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
