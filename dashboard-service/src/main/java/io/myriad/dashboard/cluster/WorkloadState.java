package io.myriad.dashboard.cluster;

import java.util.Set;

import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;

/** What the dashboard keeps of an object that creates pods. For a Job, {@code ready} counts the succeeded pods. */
public record WorkloadState(ControllerInfo info, Health health, long desired, long ready, long updated) {
    private static final Set<String> PROGRESSING = Set.of("NewReplicaSetCreated", "FoundNewReplicaSet",
            "ReplicaSetUpdated");

    /** The state of a workload, the most urgent first. */
    public enum Health {
        DOWN, FAILED, DEGRADED, ROLLING_OUT, HEALTHY, COMPLETE, IDLE
    }

    public static WorkloadState of(ApiObject object) {
        ControllerInfo info = ControllerInfo.of(object);
        ObjectView view = Views.of(object);
        ObjectView status = view.at("status");
        return switch (object.kind()) {
            case "Job" -> job(info, view.at("spec"), status);
            case "DaemonSet" -> replicated(info, status, status.at("numberReady").integer(),
                    status.at("updatedNumberScheduled").integer());
            case "Deployment", "StatefulSet" ->
                replicated(info, status, status.at("readyReplicas").integer(), status.at("updatedReplicas").integer());
            default -> replicated(info, status, status.at("readyReplicas").integer(), info.desired());
        };
    }

    private static WorkloadState replicated(ControllerInfo info, ObjectView status, long ready, long updated) {
        Health health;
        if (!info.failure().isEmpty() || Views.condition(status, "Progressing", "False").isPresent()) {
            health = Health.FAILED;
        } else if (info.desired() > 0 && ready == 0 && info.observed()) {
            health = Health.DOWN;
        } else if (!info.observed() || updated < info.desired()
                || PROGRESSING.contains(Views.condition(status, "Progressing", "True").at("reason").text())) {
            health = Health.ROLLING_OUT;
        } else if (ready < info.desired()) {
            health = Health.DEGRADED;
        } else {
            health = info.desired() == 0 ? Health.IDLE : Health.HEALTHY;
        }
        return new WorkloadState(info, health, info.desired(), ready, updated);
    }

    private static WorkloadState job(ControllerInfo info, ObjectView spec, ObjectView status) {
        Health health;
        if (Views.condition(status, "Failed", "True").isPresent()) {
            health = Health.FAILED;
        } else if (Views.condition(status, "Complete", "True").isPresent()) {
            health = Health.COMPLETE;
        } else if (spec.at("suspend").flag(false)) {
            health = Health.IDLE;
        } else {
            health = info.missing() > 0 || status.at("ready").integer() < status.at("active").integer()
                    ? Health.DEGRADED
                    : Health.HEALTHY;
        }
        long desired = spec.at("completions").isPresent() ? spec.at("completions").integer() : info.desired();
        return new WorkloadState(info, health, desired, status.at("succeeded").integer(), desired);
    }
}
