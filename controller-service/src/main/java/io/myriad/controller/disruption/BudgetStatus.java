package io.myriad.controller.disruption;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.Conditions;
import io.myriad.controller.model.IntOrPercent;
import io.myriad.controller.model.Pod;

/**
 * The computed status of a PodDisruptionBudget.
 *
 * @param tree the status
 * @param recheckMillis the time until the next entry in {@code disruptedPods} expires, or 0 if there is none
 * @param notDeleted pods whose eviction was admitted but that were not deleted in time
 */
record BudgetStatus(ObjectNode tree, long recheckMillis, List<Pod> notDeleted) {
    /** The time within which an admitted eviction is expected to show up as a pod deletion. */
    static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);
    private static final String CONDITION = "DisruptionAllowed";

    /** Whether a budget depends on the scale of the pods' controllers. */
    static boolean countsReplicas(JsonNode spec) {
        return spec.has("maxUnavailable") || !spec.path("minAvailable").isNumber() && spec.has("minAvailable");
    }

    /**
     * Computes the status of a budget.
     *
     * @param budget the PodDisruptionBudget
     * @param pods the pods that it selects
     * @param replicas the total scale of the pods' controllers, if the budget depends on it
     */
    static BudgetStatus of(ObjectNode budget, Collection<Pod> pods, int replicas, Instant now) {
        JsonNode spec = budget.path("spec");
        int expected = 0;
        int desired = 0;
        if (spec.has("maxUnavailable")) {
            expected = replicas;
            desired = Math.max(0, expected - IntOrPercent.scaled(spec.path("maxUnavailable"), expected, true));
        } else if (spec.has("minAvailable")) {
            expected = countsReplicas(spec) ? replicas : pods.size();
            desired = IntOrPercent.scaled(spec.path("minAvailable"), expected, true);
        }
        ObjectNode disrupted = JsonNodes.FACTORY.objectNode();
        List<Pod> notDeleted = new ArrayList<>();
        Instant recheck = null;
        int healthy = 0;
        for (Pod pod : pods) {
            if (pod.meta().terminating()) {
                continue;
            }
            JsonNode since = budget.path("status").path("disruptedPods").path(pod.meta().name());
            Instant deadline = since.isString() ? Timestamps.parse(since.asString()).plus(DELETION_TIMEOUT) : null;
            if (deadline != null && !deadline.isBefore(now)) {
                disrupted.set(pod.meta().name(), since);
                recheck = recheck == null || deadline.isBefore(recheck) ? deadline : recheck;
                continue;
            }
            if (deadline != null) {
                notDeleted.add(pod);
            }
            if (pod.ready()) {
                healthy++;
            }
        }
        // With no expected pods, allow no disruption: pods may be starting that have not been counted yet.
        int allowed = expected <= 0 ? 0 : Math.max(0, healthy - desired);
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        long generation = budget.path("metadata").path("generation").asLong(0);
        status.put("observedGeneration", generation);
        if (!disrupted.isEmpty()) {
            status.set("disruptedPods", disrupted);
        }
        status.put("disruptionsAllowed", allowed).put("currentHealthy", healthy).put("desiredHealthy", desired)
                .put("expectedPods", expected);
        copyConditions(budget, status);
        setCondition(status, allowed > 0, allowed > 0 ? "SufficientPods" : "InsufficientPods", "", generation, now);
        return new BudgetStatus(status,
                recheck == null ? 0 : Math.max(1, Duration.between(now, recheck).toMillis() + 1),
                notDeleted);
    }

    /**
     * Returns the fail-safe status after a sync error: no disruption is allowed, and the condition gives the reason.
     */
    static ObjectNode failed(ObjectNode budget, String why, Instant now) {
        ObjectNode status = budget.path("status") instanceof ObjectNode known
                ? known.deepCopy()
                : JsonNodes.FACTORY.objectNode();
        status.put("disruptionsAllowed", 0);
        setCondition(status, false, "SyncFailed", why, status.path("observedGeneration").asLong(0), now);
        return status;
    }

    private static void copyConditions(ObjectNode budget, ObjectNode status) {
        JsonNode conditions = budget.path("status").path("conditions");
        if (!conditions.isEmpty()) {
            status.set("conditions", conditions.deepCopy());
        }
    }

    private static void setCondition(ObjectNode status, boolean allowed, String reason, String message,
            long generation, Instant now) {
        ObjectNode condition = Conditions.set(status, CONDITION, allowed, reason, message, now);
        if (generation > 0) {
            condition.put("observedGeneration", generation);
        }
    }
}
