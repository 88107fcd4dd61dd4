package io.myriad.dashboard.cluster;

import java.util.Comparator;
import java.util.List;

import io.myriad.analysis.Workload;
import io.myriad.dashboard.cluster.WorkloadState.Health;

/**
 * A workload, or a pod that belongs to none, in a list.
 *
 * @param old the pods of previous templates
 * @param message the causes as one text, or a remark if there are none
 * @param causes why it is not healthy, the commonest first
 */
public record WorkloadRow(Workload workload, Health health, long desired, long ready, long updated, long old,
        String message, List<Cause> causes) {
    public static final Comparator<WorkloadRow> BY_URGENCY = Comparator.comparing(WorkloadRow::health)
            .thenComparing(WorkloadRow::workload);

    public static WorkloadRow of(Diagnosis diagnosis) {
        Health health = switch (diagnosis.standing()) {
            case FAILING, BLOCKED, TERMINATING -> Health.DOWN;
            case FAILED -> Health.FAILED;
            case STARTING -> Health.STARTING;
            case READY -> Health.HEALTHY;
            case SUCCEEDED -> Health.COMPLETE;
        };
        Cause cause = diagnosis.cause();
        return new WorkloadRow(diagnosis.pod().id(), health, 1, cause == null ? 1 : 0, 1, 0,
                cause == null ? "" : cause.text(), cause == null ? List.of() : List.of(cause));
    }
}
