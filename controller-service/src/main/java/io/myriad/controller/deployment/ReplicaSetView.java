package io.myriad.controller.deployment;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Conditions;

/**
 * The fields of a ReplicaSet that a rollout uses.
 *
 * @param deleting whether it has a deletion timestamp
 * @param replicas its desired number of replicas
 */
record ReplicaSetView(String name, String uid, Instant created, boolean deleting, int replicas, int minReadySeconds,
        Map<String, String> annotations, JsonNode template, long generation, Status status) {
    /**
     * The status of a ReplicaSet.
     *
     * @param terminating the number of terminating pods, or null if not reported
     * @param failure its ReplicaFailure condition, or null
     */
    record Status(int replicas, int ready, int available, @Nullable Integer terminating, long observedGeneration,
            @Nullable ObjectNode failure) {}

    static final Comparator<ReplicaSetView> BY_CREATION = Comparator.comparing(ReplicaSetView::created)
            .thenComparing(ReplicaSetView::name);

    static ReplicaSetView of(CachedObject workload) {
        ObjectNode tree = workload.tree();
        JsonNode spec = tree.path("spec");
        JsonNode status = tree.path("status");
        return new ReplicaSetView(workload.meta().name(), workload.meta().uid(), workload.meta().created(),
                workload.meta().terminating(), spec.path("replicas").asInt(1), spec.path("minReadySeconds").asInt(0),
                texts(tree.path("metadata").path("annotations")), spec.path("template"), workload.meta().generation(),
                new Status(status.path("replicas").asInt(0), status.path("readyReplicas").asInt(0),
                        status.path("availableReplicas").asInt(0),
                        status.has("terminatingReplicas") ? status.path("terminatingReplicas").asInt(0) : null,
                        status.path("observedGeneration").asLong(0), Conditions.find(status, "ReplicaFailure")));
    }

    static Map<String, String> texts(JsonNode map) {
        Map<String, String> texts = HashMap.newHashMap(map.size());
        map.properties().forEach(entry -> texts.put(entry.getKey(), entry.getValue().asString("")));
        return texts;
    }

    /** Returns its revision, or 0 if the annotation is missing or invalid. */
    long revision() {
        return Annotations.number(annotations.get(Annotations.REVISION));
    }
}
