package io.myriad.controller.daemonset;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;

/** Computes the node counts in a DaemonSet's status from the oldest pod on each node. */
final class DaemonSetStatus {
    private DaemonSetStatus() {}

    /** Whether the status reports a pod of the current template for each node. */
    static boolean isUpToDate(ObjectNode tree) {
        JsonNode status = tree.path("status");
        return status.path("updatedNumberScheduled").asLong(0) == status.path("desiredNumberScheduled").asLong(0);
    }

    /**
     * Writes the current counts into the DaemonSet's status.
     *
     * @param acted whether this sync acted on the current generation, so that it counts as observed
     * @return whether the status changed
     */
    static boolean update(ObjectNode tree, DaemonSetPlan.Input situation, boolean acted) {
        int desired = 0;
        int current = 0;
        int misplaced = 0;
        int ready = 0;
        int available = 0;
        int updated = 0;
        for (Node node : situation.nodes()) {
            List<Pod> pods = situation.pods().getOrDefault(node.meta().name(), List.of());
            if (!situation.placement().shouldRun(node)) {
                misplaced += pods.isEmpty() ? 0 : 1;
                continue;
            }
            desired++;
            if (!pods.isEmpty()) {
                Pod pod = pods.size() == 1 ? pods.getFirst() : Collections.min(pods, DaemonSetPlan.OLDEST_FIRST);
                current++;
                ready += pod.ready() ? 1 : 0;
                available += situation.available(pod) ? 1 : 0;
                updated += situation.set().isUpdated(pod, situation.hash()) ? 1 : 0;
            }
        }
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("desiredNumberScheduled", (long) desired);
        counts.put("currentNumberScheduled", (long) current);
        counts.put("numberMisscheduled", (long) misplaced);
        counts.put("numberReady", (long) ready);
        counts.put("numberAvailable", (long) available);
        counts.put("numberUnavailable", (long) desired - available);
        counts.put("updatedNumberScheduled", (long) updated);
        if (acted) {
            counts.put("observedGeneration", tree.path("metadata").path("generation").asLong(0));
        }
        ObjectNode status = tree.withObject("status");
        boolean changed = false;
        for (Map.Entry<String, Long> count : counts.entrySet()) {
            changed |= status.path(count.getKey()).asLong(0) != count.getValue();
            status.put(count.getKey(), count.getValue());
        }
        return changed;
    }
}
