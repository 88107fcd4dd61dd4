package io.myriad.dashboard.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;

/**
 * What the dashboard keeps of an object that creates pods or Jobs.
 *
 * @param owner its controller, or itself
 * @param created in milliseconds since the epoch
 * @param ready for a Job, the succeeded pods
 * @param schedule that of a CronJob, otherwise empty
 */
public record WorkloadState(ControllerInfo info, String uid, Workload owner, long created, long desired, long ready,
        Rollout rollout, boolean suspended, String schedule, List<String> images, List<Condition> conditions) {
    /** The state of a workload, the most urgent first. */
    public enum Health {
        DOWN, FAILED, DEGRADED, ROLLING_OUT, STARTING, PAUSED, HEALTHY, COMPLETE, IDLE
    }

    /** A condition of its status. */
    public record Condition(String type, String status, String reason, String message) {}

    public static WorkloadState of(ApiObject object) {
        ControllerInfo info = ControllerInfo.of(object);
        ObjectView view = Views.of(object);
        ObjectView spec = view.at("spec");
        ObjectView status = view.at("status");
        long desired = spec.at("completions").isPresent() ? spec.at("completions").integer() : info.desired();
        ObjectView ready = switch (object.kind()) {
            case "Job" -> status.at("succeeded");
            case "DaemonSet" -> status.at("numberReady");
            default -> status.at("readyReplicas");
        };
        List<String> images = new ArrayList<>();
        ObjectView template = (object.kind().equals("CronJob") ? spec.at("jobTemplate").at("spec") : spec)
                .at("template");
        template.at("spec").at("containers").forEach(container -> images.add(container.at("image").text()));
        List<Condition> conditions = new ArrayList<>();
        status.at("conditions").forEach(one -> conditions.add(new Condition(one.at("type").text(),
                one.at("status").text(), one.at("reason").text(), one.at("message").text())));
        return new WorkloadState(info, object.uid(), Workload.controlling(view.at("metadata"), info.id()),
                Views.millis(view.at("metadata").at("creationTimestamp")), desired, ready.integer(),
                Rollout.of(info, spec, status, desired), spec.at("suspend").flag(false), spec.at("schedule").text(),
                List.copyOf(images), List.copyOf(conditions));
    }

    boolean is(String kind) {
        return info.id().kind().equals(kind);
    }

    /** Returns the reason and message of a condition, if it has the given status. */
    Optional<Cause> condition(String type, String status) {
        return conditions.stream().filter(one -> one.type.equals(type) && one.status.equals(status)).findFirst()
                .map(one -> new Cause(one.reason.isEmpty() ? type : one.reason, one.message, 0));
    }
}
