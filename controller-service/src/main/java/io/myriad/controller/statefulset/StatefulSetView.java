package io.myriad.controller.statefulset;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.IntOrPercent;
import io.myriad.controller.model.Pod;

/**
 * The fields of a StatefulSet that the controller uses.
 *
 * @param start the ordinal of its first pod
 * @param replicas the desired number of pods
 * @param ordered whether the pod management policy is OrderedReady rather than Parallel
 * @param rolling whether the update strategy is RollingUpdate rather than OnDelete
 * @param partition the number of pods, from the first, that stay at the current revision
 * @param maxUnavailable the number of pods that may be unavailable during an update
 * @param minReadySeconds how long a pod must be ready to count as available
 * @param historyLimit the number of unused revisions to retain
 * @param claimTemplates its {@code volumeClaimTemplates}
 * @param retention its claim retention policy
 */
record StatefulSetView(String name, int start, int replicas, boolean ordered, boolean rolling, int partition,
        int maxUnavailable, int minReadySeconds, int historyLimit, List<JsonNode> claimTemplates,
        ClaimRetention retention) {

    static StatefulSetView of(ObjectNode tree) {
        JsonNode spec = tree.path("spec");
        int start = spec.path("ordinals").path("start").asInt(0);
        int replicas = Math.min(spec.path("replicas").asInt(1), Integer.MAX_VALUE - start);
        JsonNode update = spec.path("updateStrategy");
        JsonNode unavailable = update.path("rollingUpdate").path("maxUnavailable");
        List<JsonNode> claims = new ArrayList<>(1);
        spec.path("volumeClaimTemplates").forEach(claims::add);
        return new StatefulSetView(tree.path("metadata").path("name").asString(""),
                start, replicas,
                !spec.path("podManagementPolicy").asString("").equals("Parallel"),
                !update.path("type").asString("").equals("OnDelete"),
                Math.min(replicas, update.path("rollingUpdate").path("partition").asInt(0)),
                Math.max(1, IntOrPercent.scaled(unavailable, replicas, false)),
                spec.path("minReadySeconds").asInt(0), spec.path("revisionHistoryLimit").asInt(10), claims,
                ClaimRetention.of(spec.path("persistentVolumeClaimRetentionPolicy")));
    }

    String podName(int ordinal) {
        return name + "-" + ordinal;
    }

    /** Returns the name of the claim for a claim template and a pod ordinal. */
    String claimName(JsonNode template, int ordinal) {
        return template.path("metadata").path("name").asString("") + "-" + podName(ordinal);
    }

    /** Returns a pod's ordinal, or -1 if its name does not belong to this StatefulSet. */
    int ordinal(Pod pod) {
        return ordinal(name, pod.meta().name());
    }

    /** Parses the ordinal from the name of a StatefulSet's pod. Returns -1 if the name does not match. */
    static int ordinal(String set, String pod) {
        if (!pod.startsWith(set + "-")) {
            return -1;
        }
        String digits = pod.substring(set.length() + 1);
        if (!digits.matches("0|[1-9][0-9]{0,9}")) {
            return -1;
        }
        long ordinal = Long.parseLong(digits);
        return ordinal <= Integer.MAX_VALUE ? (int) ordinal : -1;
    }

    /** Whether an ordinal is within the desired range. */
    boolean wants(int ordinal) {
        return ordinal >= start && ordinal - start < replicas;
    }
}
