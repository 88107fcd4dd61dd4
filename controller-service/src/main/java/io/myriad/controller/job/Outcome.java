package io.myriad.controller.job;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.Pod;

/**
 * The result of a Job. It is reported by two conditions: an interim one when it is decided, and a terminal one when no
 * pod is left running.
 *
 * @param success whether the Job completed rather than failed
 */
record Outcome(boolean success, String reason, String message) {
    static final Outcome COMPLETE = new Outcome(true, "CompletionsReached",
            "Reached expected number of succeeded pods");

    /** Returns the type of the interim condition. */
    String decided() {
        return success ? "SuccessCriteriaMet" : "FailureTarget";
    }

    /** Returns the type of the terminal condition. */
    String finished() {
        return success ? "Complete" : "Failed";
    }

    /** Returns the outcome recorded by an interim condition, or null. */
    static @Nullable Outcome decided(JobStatus status) {
        ObjectNode success = status.trueCondition("SuccessCriteriaMet");
        ObjectNode condition = success != null ? success : status.trueCondition("FailureTarget");
        return condition == null
                ? null
                : new Outcome(success != null, condition.path("reason").asString(""),
                        condition.path("message").asString(""));
    }

    /** Returns the outcome determined by the finished pods and the active deadline, or null if the Job continues. */
    static @Nullable Outcome of(JobSpec spec, JobPods pods, JobProgress tally, @Nullable Instant start, Instant now) {
        for (Pod pod : pods.tracked()) {
            String message = pods.failed(pod) ? spec.failurePolicy().judge(pod).message() : null;
            if (message != null) {
                return new Outcome(false, "PodFailurePolicy", message);
            }
        }
        if (tally.failed() > spec.backoffLimit() || tooManyRestarts(spec, pods)) {
            return new Outcome(false, "BackoffLimitExceeded", "Job has reached the specified backoff limit");
        }
        if (deadlineMillis(spec, start, now) == 0) {
            return new Outcome(false, "DeadlineExceeded", "Job was active longer than specified deadline");
        }
        return spec.indexed() ? ofIndexes(spec, tally) : null;
    }

    private static @Nullable Outcome ofIndexes(JobSpec spec, JobProgress tally) {
        int failed = tally.failedIndexes().size();
        Integer limit = spec.failedIndexesMax();
        if (limit != null && failed > limit) {
            return new Outcome(false, "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes");
        }
        if (failed > 0 && failed + tally.succeededIndexes().size() >= spec.indexes()) {
            return new Outcome(false, "FailedIndexes", "Job has failed indexes");
        }
        int rule = spec.successPolicy().met(tally.succeededIndexes(), spec.indexes());
        return rule < 0 ? null : new Outcome(true, "SuccessPolicy", "Matched rules at index " + rule);
    }

    /**
     * Whether container restarts have reached the backoff limit, which applies to them with the restart policy
     * OnFailure.
     */
    private static boolean tooManyRestarts(JobSpec spec, JobPods pods) {
        if (!spec.restartsContainers()) {
            return false;
        }
        int restarts = pods.restarts();
        return spec.backoffLimit() == 0 ? restarts > 0 : restarts >= spec.backoffLimit();
    }

    /** Returns the milliseconds until the active deadline: 0 if it has passed, -1 if none applies. */
    static long deadlineMillis(JobSpec spec, @Nullable Instant start, Instant now) {
        Long seconds = spec.deadlineSeconds();
        if (seconds == null || start == null || spec.suspended()) {
            return -1;
        }
        return Math.max(0, start.toEpochMilli() + seconds * 1000 - now.toEpochMilli());
    }
}
