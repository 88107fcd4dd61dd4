package io.myriad.controller.daemonset;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.IntOrPercent;
import io.myriad.controller.model.Pod;

/**
 * The fields of a DaemonSet that the controller uses.
 *
 * @param template its pod template
 * @param templateGeneration the value of the template generation annotation, or empty
 * @param rolling whether the update strategy is RollingUpdate rather than OnDelete
 * @param limits the {@code rollingUpdate} parameters
 * @param minReadySeconds how long a pod must be ready to count as available
 * @param historyLimit the number of old revisions to retain
 */
record DaemonSetView(JsonNode template, String templateGeneration, boolean rolling, JsonNode limits,
        int minReadySeconds, int historyLimit) {
    static DaemonSetView of(ObjectNode tree) {
        JsonNode spec = tree.path("spec");
        JsonNode update = spec.path("updateStrategy");
        return new DaemonSetView(spec.path("template"),
                tree.path("metadata").path("annotations").path("deprecated.daemonset.template.generation").asString(""),
                !update.path("type").asString("").equals("OnDelete"), update.path("rollingUpdate"),
                spec.path("minReadySeconds").asInt(0), spec.path("revisionHistoryLimit").asInt(10));
    }

    /** Returns the number of nodes that may run a new pod next to the old one during an update. */
    int maxSurge(int nodes) {
        return rolling ? IntOrPercent.scaled(limits.path("maxSurge"), nodes, true) : 0;
    }

    boolean surges() {
        return maxSurge(1) > 0;
    }

    /** Returns the number of nodes that may lack an available pod during an update. */
    int maxUnavailable(int nodes) {
        int unavailable = IntOrPercent.scaled(limits.path("maxUnavailable"), nodes, true);
        return unavailable == 0 && maxSurge(nodes) == 0 ? 1 : unavailable;
    }

    /** Whether a pod was created from the template with this hash. */
    boolean isUpdated(Pod pod, String hash) {
        return hash.equals(pod.meta().labels().get(DaemonPods.HASH)) || !templateGeneration.isEmpty()
                && templateGeneration.equals(pod.meta().labels().get(DaemonPods.GENERATION));
    }
}
