package io.myriad.controller.statefulset;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.Pod;

/** Computes the status of a StatefulSet from its pods. */
final class StatefulSetStatus {
    private static final List<String> COUNTS = List.of("replicas", "readyReplicas", "availableReplicas",
            "currentReplicas", "updatedReplicas");

    private StatefulSetStatus() {}

    /**
     * Writes the current counts and revisions into the StatefulSet's status.
     *
     * @param current the name of the current revision, from which the update started
     * @param newest the name of the update revision
     * @param replaced the UIDs of the pods that this sync deleted for the update
     * @return whether the status changed
     */
    static boolean update(ObjectNode tree, StatefulSetView set, Collection<Pod> pods, String current, String newest,
            Set<String> replaced, Instant now) {
        int ready = 0;
        int available = 0;
        int atCurrent = 0;
        int atNewest = 0;
        for (Pod pod : pods) {
            if (pod.ready() && pod.phase().equals("Running")) {
                ready++;
                available += pod.available(set.minReadySeconds(), now) ? 1 : 0;
            }
            if (!pod.meta().terminating()) {
                String revision = pod.meta().labels().getOrDefault(StatefulSetPlan.REVISION, "");
                atCurrent += revision.equals(current) && !replaced.contains(pod.meta().uid()) ? 1 : 0;
                atNewest += revision.equals(newest) ? 1 : 0;
            }
        }
        boolean complete = atNewest == set.replicas() && ready == set.replicas() && pods.size() == set.replicas();
        ObjectNode status = tree.withObject("status");
        ObjectNode before = status.deepCopy();
        status.put("replicas", pods.size()).put("readyReplicas", ready).put("availableReplicas", available)
                .put("currentReplicas", complete ? atNewest : atCurrent).put("updatedReplicas", atNewest)
                .put("currentRevision", complete ? newest : current).put("updateRevision", newest)
                .put("collisionCount", before.path("collisionCount").asInt(0))
                .put("observedGeneration", tree.path("metadata").path("generation").asLong(0));
        return COUNTS.stream().anyMatch(count -> status.path(count).asInt() != before.path(count).asInt(0))
                || !status.path("currentRevision").equals(before.path("currentRevision"))
                || !status.path("updateRevision").equals(before.path("updateRevision"))
                || status.path("observedGeneration").asLong() != before.path("observedGeneration").asLong(0);
    }
}
