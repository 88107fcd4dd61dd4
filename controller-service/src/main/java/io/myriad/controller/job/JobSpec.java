package io.myriad.controller.job;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;

/**
 * The fields of a Job's spec that the controller uses.
 *
 * @param parallelism the maximum number of concurrent pods
 * @param completions the required number of successful pods; null if any success completes the Job
 * @param indexed whether the completion mode is Indexed
 * @param backoffLimit the number of tolerated pod failures
 * @param indexBackoffLimit {@code backoffLimitPerIndex}, or null
 * @param failedIndexesMax {@code maxFailedIndexes}, or null for no limit
 * @param deadlineSeconds {@code activeDeadlineSeconds}, or null for no deadline
 * @param suspended whether the Job is suspended
 * @param restartsContainers whether the restart policy is OnFailure
 * @param awaitsTermination whether a pod is replaced only once it has failed, rather than when it starts terminating
 * @param failurePolicy the pod failure policy
 * @param successPolicy the success policy
 */
record JobSpec(int parallelism, @Nullable Integer completions, boolean indexed, int backoffLimit,
        @Nullable Integer indexBackoffLimit, @Nullable Integer failedIndexesMax, @Nullable Long deadlineSeconds,
        boolean suspended, boolean restartsContainers, boolean awaitsTermination, FailurePolicy failurePolicy,
        SuccessPolicy successPolicy) {
    static JobSpec of(JsonNode spec) {
        return new JobSpec(spec.path("parallelism").asInt(1), number(spec, "completions"),
                spec.path("completionMode").asString("").equals("Indexed"), spec.path("backoffLimit").asInt(6),
                number(spec, "backoffLimitPerIndex"), number(spec, "maxFailedIndexes"),
                spec.hasNonNull("activeDeadlineSeconds")
                        ? Timestamps.boundedSeconds(spec.path("activeDeadlineSeconds").asLong(0))
                        : null,
                spec.path("suspend").asBoolean(false),
                spec.path("template").path("spec").path("restartPolicy").asString("").equals("OnFailure"),
                spec.path("podReplacementPolicy").asString("").equals("Failed"),
                new FailurePolicy(spec.path("podFailurePolicy").path("rules")),
                new SuccessPolicy(spec.path("successPolicy").path("rules")));
    }

    private static @Nullable Integer number(JsonNode spec, String field) {
        return spec.hasNonNull(field) ? spec.path(field).asInt(0) : null;
    }

    /** Returns the number of completion indexes, or 0 for a non-indexed Job. */
    int indexes() {
        return indexed && completions != null ? completions : 0;
    }

    /** Returns the completion mode as a metric label value. */
    String mode() {
        return indexed ? "Indexed" : "NonIndexed";
    }
}
