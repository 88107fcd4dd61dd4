package io.myriad.controller.model;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The fields of a pod that the Job controller uses.
 *
 * @param tracked whether the pod has {@link #FINALIZER}, and so has not been counted yet
 * @param index its completion index, or -1
 * @param failures the number of earlier failed pods of its index
 * @param ignoredFailures the number of further failures of its index that the pod failure policy ignored
 * @param restarts the total restart count of its containers
 * @param ending its termination details; null while it runs and after it has been counted
 */
public record JobPod(boolean tracked, int index, int failures, int ignoredFailures, int restarts,
        @Nullable Termination ending) {
    /** The tracking finalizer, which keeps a pod until its Job has counted it. */
    public static final String FINALIZER = "batch.kubernetes.io/job-tracking";
    public static final String INDEX = "batch.kubernetes.io/job-completion-index";
    public static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    public static final String IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count";

    /**
     * The termination details of a pod.
     *
     * @param time the best estimate of when it finished
     * @param exits its terminated containers, init containers last
     * @param conditions its conditions
     */
    public record Termination(Instant time, List<Exit> exits, List<Condition> conditions) {}

    /** The exit code of a terminated container. */
    public record Exit(String container, int code) {}

    public record Condition(String type, String status) {}
}
