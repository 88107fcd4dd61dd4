package io.myriad.controller.cronjob;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;

/** The mutable status of a CronJob during a sync. */
record CronJobStatus(ObjectNode tree) {
    private static final String ACTIVE = "active";
    private static final String LAST_RUN = "lastScheduleTime";
    private static final String LAST_SUCCESS = "lastSuccessfulTime";

    static CronJobStatus of(JsonNode cronJob) {
        return new CronJobStatus(cronJob.path("status") instanceof ObjectNode status
                ? status.deepCopy()
                : ((ObjectNode) cronJob).objectNode());
    }

    /** Returns the references to the active Jobs. */
    List<JsonNode> active() {
        return tree.path(ACTIVE).valueStream().toList();
    }

    boolean isActive(String uid) {
        return active().stream().anyMatch(job -> job.path("uid").asString("").equals(uid));
    }

    boolean isNameActive(String name) {
        return active().stream().anyMatch(job -> job.path("name").asString("").equals(name));
    }

    void started(ObjectNode job, Instant scheduled) {
        JsonNode metadata = job.path("metadata");
        ObjectNode reference = tree.withArray(ACTIVE).addObject().put("kind", "Job");
        for (String field : List.of("namespace", "name", "uid")) {
            reference.set(field, metadata.path(field));
        }
        reference.put("apiVersion", "batch/v1").set("resourceVersion", metadata.path("resourceVersion"));
        tree.put(LAST_RUN, Timestamps.format(scheduled));
    }

    void ended(String uid) {
        if (tree.get(ACTIVE) instanceof ArrayNode active) {
            active.removeIf(job -> job.path("uid").asString("").equals(uid));
            if (active.isEmpty()) {
                tree.remove(ACTIVE);
            }
        }
    }

    void succeeded(@Nullable Instant completion) {
        Instant last = time(LAST_SUCCESS);
        if (completion != null && (last == null || completion.isAfter(last))) {
            tree.put(LAST_SUCCESS, Timestamps.format(completion));
        }
    }

    @Nullable
    Instant lastRun() {
        return time(LAST_RUN);
    }

    private @Nullable Instant time(String field) {
        return tree.hasNonNull(field) ? Timestamps.parse(tree.path(field).asString("")) : null;
    }
}
