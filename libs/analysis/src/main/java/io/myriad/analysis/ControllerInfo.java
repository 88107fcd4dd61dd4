package io.myriad.analysis;

import java.util.List;
import java.util.stream.Stream;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;

/**
 * The state of an object that creates pods.
 *
 * @param workload what users know it as: for a ReplicaSet its owner, otherwise itself
 * @param missing the number of pods that it has yet to create
 * @param failure why it cannot create them, if its status says so
 * @param observed whether its controller has seen its spec
 */
public record ControllerInfo(Workload id, Workload workload, long desired, long missing, String failure,
        boolean observed,
        long minReadySeconds) {
    public static final List<GroupVersionResource> RESOURCES = List.of(Resources.DEPLOYMENTS, Resources.REPLICA_SETS,
            Resources.STATEFUL_SETS, Resources.DAEMON_SETS, Resources.JOBS, Resources.REPLICATION_CONTROLLERS);

    public static ControllerInfo of(ApiObject object) {
        ObjectView view = Views.of(object);
        ObjectView spec = view.at("spec");
        ObjectView status = view.at("status");
        Workload id = Workload.of(object);
        if (id.kind().equals("Job")) {
            return new ControllerInfo(id, id, spec.at("parallelism").integer(),
                    Math.max(0, wantedByJob(spec, status) - status.at("active").integer()), "", true, 0);
        }
        boolean daemon = id.kind().equals("DaemonSet");
        long desired = (daemon ? status.at("desiredNumberScheduled") : spec.at("replicas")).integer();
        long current = status.at(daemon ? "currentNumberScheduled" : "replicas").integer();
        return new ControllerInfo(id,
                id.kind().equals("ReplicaSet") ? Workload.controlling(view.at("metadata"), id) : id,
                desired, id.kind().equals("Deployment") ? 0 : Math.max(0, desired - current),
                Views.condition(status, "ReplicaFailure", "True").at("message").text(),
                status.at("observedGeneration").integer() >= view.at("metadata").at("generation").integer(),
                spec.at("minReadySeconds").integer());
    }

    /** Returns this controller with another number of missing pods, and another reason for them. */
    public ControllerInfo with(long newMissing, String newFailure) {
        return new ControllerInfo(id, workload, desired, newMissing, newFailure, observed, minReadySeconds);
    }

    private static long wantedByJob(ObjectView spec, ObjectView status) {
        if (spec.at("suspend").flag(false) || Stream.of("Complete", "SuccessCriteriaMet", "Failed", "FailureTarget")
                .anyMatch(type -> Views.condition(status, type, "True").isPresent())) {
            return 0;
        }
        long succeeded = status.at("succeeded").integer();
        long parallelism = spec.at("parallelism").integer();
        if (spec.at("completions").isPresent()) {
            return Math.min(parallelism, spec.at("completions").integer() - succeeded);
        }
        return succeeded > 0 ? 0 : parallelism;
    }
}
