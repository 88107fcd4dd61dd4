package io.myriad.controller.job;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.controller.model.Pod;

/**
 * Accounts for finished pods in a Job's status. Each pod is counted in three steps, so that a controller crash can
 * neither lose it nor count it twice: its UID is added to {@code uncountedTerminatedPods}, its finalizer is removed,
 * and the UID is replaced by an increment of the counter. Completed indexes are listed in the status, so they need no
 * UIDs.
 *
 * @param release the pods whose finalizer can be removed once the status is written
 * @param complete whether all finished pods are included
 * @param actions how often each action of the pod failure policy was applied
 */
record FinishedPodAccounting(List<Pod> release, boolean complete, Map<String, Integer> actions) {
    /** Maximum number of uncounted terminated pods in the status, about 20 KB of UIDs. */
    private static final int UIDS_MAX = 500;

    /**
     * Updates the given status with the finished pods.
     *
     * @param ending whether the Job is being deleted, in which case finalizers are removed from pods in any state
     */
    static FinishedPodAccounting into(JobStatus status, JobSpec spec, JobPods pods, JobProgress tally,
            @Nullable Outcome outcome,
            boolean ending) {
        status.settle(pods::isTracked);
        List<Pod> release = new ArrayList<>();
        Map<String, Integer> actions = new HashMap<>();
        Indexes known = status.indexes("completedIndexes", spec.indexes());
        Map<Integer, Pod> awaitingReplacement = pods.awaitingReplacement(tally.endedIndexes());
        int completed = 0;
        boolean complete = true;
        for (Pod pod : pods.tracked()) {
            boolean failed = pods.failed(pod);
            boolean delayed = awaitingReplacement.get(JobPods.index(pod)) == pod;
            if (!ending && outcome == null && !JobPods.succeeded(pod) && (!failed || delayed)) {
                continue;
            }
            release.add(pod);
            String uid = pod.meta().uid();
            if (JobPods.succeeded(pod) && !status.failedPods.contains(uid)) {
                if (!spec.indexed()) {
                    status.succeededPods.add(uid);
                } else if (pods.countable(pod) && !known.contains(JobPods.index(pod))) {
                    completed++;
                }
            } else if ((failed || outcome != null && !outcome.success()) && pods.countable(pod)
                    && !status.failedPods.contains(uid)) {
                FailurePolicy.Verdict verdict = spec.failurePolicy().judge(pod);
                if (!verdict.action().isEmpty()) {
                    actions.merge(verdict.action(), 1, Integer::sum);
                }
                if (!verdict.ignored()) {
                    status.failedPods.add(uid);
                }
            }
            if (completed + status.succeededPods.size() + status.failedPods.size() >= UIDS_MAX) {
                complete = false;
                break;
            }
        }
        if (spec.indexed()) {
            status.number("succeeded", tally.succeededIndexes().size());
            status.indexes("completedIndexes", tally.succeededIndexes().isEmpty() ? null : tally.succeededIndexes());
            status.indexes("failedIndexes", spec.indexBackoffLimit() == null ? null : tally.failedIndexes());
        }
        return new FinishedPodAccounting(release, complete, actions);
    }
}
