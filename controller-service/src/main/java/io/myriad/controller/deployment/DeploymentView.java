package io.myriad.controller.deployment;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.IntOrPercent;

/**
 * The fields of a Deployment that a rollout uses.
 *
 * @param deleting whether it has a deletion timestamp
 * @param rolling whether the strategy is RollingUpdate rather than Recreate
 * @param replicas the desired number of replicas
 * @param maxSurge the number of pods allowed above {@code replicas}
 * @param maxUnavailable the number of pods that may be unavailable
 * @param historyLimit the number of old ReplicaSets to retain, or null for all
 * @param progressDeadlineSeconds the time after which a rollout without progress has failed, or null for no deadline
 * @param status its current status
 */
record DeploymentView(String name, long generation, boolean deleting, boolean paused, boolean rolling, int replicas,
        int maxSurge, int maxUnavailable, int minReadySeconds, @Nullable Integer historyLimit,
        @Nullable Integer progressDeadlineSeconds, JsonNode template, Map<String, String> annotations,
        ObjectNode status) {

    static DeploymentView of(ObjectNode tree) {
        JsonNode metadata = tree.path("metadata");
        JsonNode spec = tree.path("spec");
        boolean rolling = !spec.path("strategy").path("type").asString("").equals("Recreate");
        int replicas = spec.path("replicas").asInt(1);
        int surge = 0;
        int unavailable = 0;
        if (rolling) {
            JsonNode limits = spec.path("strategy").path("rollingUpdate");
            surge = IntOrPercent.scaled(limits.path("maxSurge"), replicas, true);
            unavailable = IntOrPercent.scaled(limits.path("maxUnavailable"), replicas, false);
            if (surge == 0 && unavailable == 0) {
                unavailable = 1; // rounding down must not block the rollout
            }
        }
        return new DeploymentView(metadata.path("name").asString(""), metadata.path("generation").asLong(0),
                metadata.has("deletionTimestamp"), spec.path("paused").asBoolean(false), rolling, replicas, surge,
                Math.min(unavailable, replicas), spec.path("minReadySeconds").asInt(0),
                limited(spec.path("revisionHistoryLimit")), limited(spec.path("progressDeadlineSeconds")),
                spec.path("template"), ReplicaSetView.texts(metadata.path("annotations")),
                tree.path("status") instanceof ObjectNode status ? status : tree.objectNode());
    }

    /** Returns a limit, or null if it is unset or the maximum integer, which means no limit. */
    private static @Nullable Integer limited(JsonNode value) {
        return value.isNumber() && value.asInt() != Integer.MAX_VALUE ? value.asInt() : null;
    }

    /** Whether the given status shows a complete rollout. */
    boolean complete(JsonNode someStatus) {
        return someStatus.path("updatedReplicas").asInt(0) == replicas
                && someStatus.path("replicas").asInt(0) == replicas
                && someStatus.path("availableReplicas").asInt(0) == replicas
                && someStatus.path("observedGeneration").asLong(0) >= generation;
    }
}
