package io.myriad.controller.ttlafterfinished;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;

/** Computes when a finished Job's TTL expires. */
final class Expiry {
    private Expiry() {}

    /** Returns the expiry time, or null if the Job is unfinished, has no TTL, or is being deleted. */
    static @Nullable Instant of(JsonNode job) {
        JsonNode seconds = job.path("spec").path("ttlSecondsAfterFinished");
        if (!seconds.isNumber() || job.path("metadata").has("deletionTimestamp")) {
            return null;
        }
        for (JsonNode condition : job.path("status").path("conditions")) {
            String type = condition.path("type").asString("");
            JsonNode time = condition.path("lastTransitionTime");
            if ((type.equals("Complete") || type.equals("Failed"))
                    && condition.path("status").asString("").equals("True") && time.isString()) {
                return Timestamps.parse(time.asString()).plusSeconds(seconds.asLong());
            }
        }
        return null;
    }
}
