package io.myriad.controller.job;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;

/**
 * What a Job asks for.
 *
 * @param parallelism how many pods may run at a time
 * @param completions how many have to succeed; null when one success ends the work of all
 * @param indexed whether each completion has an index
 * @param backoffLimit how many pods may fail
 * @param indexBackoffLimit how often each index may fail, or null
 * @param failedIndexesMax how many indexes may fail, or null for all
 * @param deadlineSeconds how long the Job may run, or null for ever
 * @param suspended whether no pods are to run for now
 * @param restartsContainers whether containers that fail are restarted in their pod
 * @param awaitsTermination whether a pod is replaced only when it has ended, rather than when it begins to
 * @param failurePolicy what failed pods mean
 * @param successPolicy which completions suffice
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

    /** The number of indexes; 0 when completions have none. */
    int indexes() {
        return indexed && completions != null ? completions : 0;
    }

    /** The completion mode, as metrics have it. */
    String mode() {
        return indexed ? "Indexed" : "NonIndexed";
    }
}
