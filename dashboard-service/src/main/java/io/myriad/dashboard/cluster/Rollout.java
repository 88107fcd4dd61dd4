package io.myriad.dashboard.cluster;

import io.myriad.analysis.ControllerInfo;
import io.myriad.api.codec.ObjectView;

/**
 * How far a workload has replaced the pods of its previous templates.
 *
 * @param others the pods that its status does not count as updated; a StatefulSet's terminating pods are among them
 * @param unfinished whether a StatefulSet reports a rolling update that it has not completed
 * @param hold why its controller does not replace old pods, or empty
 */
public record Rollout(long updated, long others, boolean unfinished, String hold) {
    static Rollout of(ControllerInfo info, ObjectView spec, ObjectView status, long desired) {
        ObjectView strategy = spec.at("updateStrategy");
        String hold = strategy.at("type").text().equals("OnDelete")
                ? "the update strategy OnDelete replaces only pods that are deleted"
                : "";
        long updated = status.at("updatedReplicas").integer();
        long others = Math.max(status.at("replicas").integer(), status.at("readyReplicas").integer()) - updated;
        return switch (info.id().kind()) {
            case "Deployment" ->
                new Rollout(updated, others, false, spec.at("paused").flag(false) ? "the rollout is paused" : "");
            case "StatefulSet" -> {
                long partition = strategy.at("rollingUpdate").at("partition").integer();
                String held = partition > 0 && updated >= desired - partition
                        ? "pods below the partition " + partition + " are not updated"
                        : hold;
                yield new Rollout(updated, others, held.isEmpty() && desired > 0
                        && !status.at("currentRevision").text().equals(status.at("updateRevision").text()), held);
            }
            case "DaemonSet" -> {
                long scheduled = status.at("updatedNumberScheduled").integer();
                yield new Rollout(scheduled, status.at("currentNumberScheduled").integer() - scheduled, false, hold);
            }
            default -> new Rollout(desired, 0, false, "");
        };
    }
}
