package io.myriad.controller.cronjob;

import java.time.Instant;
import java.util.Comparator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Conditions;

/**
 * A Job owned by a CronJob.
 *
 * @param ended Complete or Failed, or empty if the Job has not finished
 */
record OwnedJob(String name, String uid, String ended, @Nullable Instant start, @Nullable Instant completion) {
    /** Orders by start time, with Jobs that never started last. */
    static final Comparator<OwnedJob> BY_START = Comparator
            .comparing((OwnedJob job) -> job.start == null ? Instant.MAX : job.start).thenComparing(OwnedJob::name);

    static OwnedJob of(CachedObject job) {
        JsonNode status = job.tree().path("status");
        return new OwnedJob(job.meta().name(), job.meta().uid(),
                Conditions.isTrue(status, "Complete")
                        ? "Complete"
                        : Conditions.isTrue(status, "Failed") ? "Failed" : "",
                time(status.path("startTime")), time(status.path("completionTime")));
    }

    private static @Nullable Instant time(JsonNode time) {
        return time.isString() ? Timestamps.parse(time.asString()) : null;
    }
}
