package io.myriad.controller.job;

import java.util.List;

import io.myriad.controller.model.Pod;

/**
 * The progress of a Job, including the pods that finished since its status was written.
 *
 * @param newlySucceeded the succeeded pods that are not in the status yet
 * @param newlyFailed the failed pods that are not in the status yet
 * @param succeeded the total number of successes
 * @param failed the total number of failures that are not ignored
 * @param succeededIndexes the completed indexes; empty for a non-indexed Job
 * @param failedIndexes the indexes that have failed permanently
 */
record JobProgress(List<Pod> newlySucceeded, List<Pod> newlyFailed, int succeeded, int failed, Indexes succeededIndexes,
        Indexes failedIndexes) {
    static JobProgress of(JobSpec spec, JobStatus status, JobPods pods) {
        List<Pod> succeeded = pods.uncounted(JobPods::succeeded, status.succeededPods);
        List<Pod> failed = pods.uncounted(pods::failed, status.failedPods);
        int counting = (int) failed.stream().filter(pod -> !spec.failurePolicy().judge(pod).ignored()).count();
        int failures = status.number("failed") + status.failedPods.size() + counting;
        if (!spec.indexed()) {
            int successes = status.number("succeeded") + status.succeededPods.size() + succeeded.size();
            return new JobProgress(succeeded, failed, successes, failures, Indexes.NONE, Indexes.NONE);
        }
        Indexes done = status.indexes("completedIndexes", spec.indexes()).plus(pods.indexes(JobPods::succeeded));
        Indexes lost = status.indexes("failedIndexes", spec.indexes()).plus(pods.indexes(pods::failsIndex));
        return new JobProgress(succeeded, failed, done.size(), failures, done, lost);
    }

    /** Whether enough pods have succeeded. One is enough for a Job without {@code completions}. */
    boolean completes(JobSpec spec) {
        Integer completions = spec.completions();
        return completions == null ? succeeded > 0 : succeeded >= completions;
    }

    /** Returns the succeeded and failed indexes, which need no more pods. */
    Indexes endedIndexes() {
        return succeededIndexes.plus(failedIndexes);
    }
}
