package io.myriad.controller.job;

import java.time.Instant;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.JsonValues;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.PodWriter;

/** The API writes of a Job sync. */
record JobWriter(ControllerContext context, PodWriter pods, EventRecorder recorder, ConsistencyStore<ObjectKey> writes,
        JobMetrics metrics) {
    Instant now() {
        return context.clock().instant();
    }

    /**
     * Finds the pods that the previous leader already counted. After a failover the pod cache may lag behind the Job
     * cache and show a finalizer that has been removed.
     */
    void confirm(CachedObject job, List<Pod> owned, JobExpectations memory) {
        Informer<Pod> cache = context.informers().pods();
        if (!memory.confirmed && !cache.hasSeen(Long.parseLong(job.meta().resourceVersion()))) {
            for (Pod pod : owned) {
                JobPod counted = pod.job();
                if (counted != null && counted.tracked() && counted.ending() != null
                        && !pods.hasFinalizer(pod, JobPod.FINALIZER)) {
                    memory.released.add(pod.meta().uid());
                }
            }
        }
        memory.confirmed = true;
    }

    void create(CachedObject job, List<ObjectNode> made, Runnable created) {
        pods.createWithGeneratedNames(job.reference(), made, pod -> {
            writes.wrote(job.meta().key(), context.informers().pods(), pod);
            created.run();
        }, lookup -> writes.mayHaveWritten(job.meta().key(), context.informers().pods(), lookup));
    }

    void delete(CachedObject job, List<Pod> surplus, JobExpectations memory) {
        pods.delete(job.reference(), surplus, pod -> memory.deleted.add(pod.meta().uid()));
    }

    void release(List<Pod> counted, JobPods all, JobExpectations memory) {
        pods.removeFinalizer(counted, JobPod.FINALIZER, pod -> {
            memory.released.add(pod.meta().uid());
            all.released(pod);
        });
    }

    /** Updates the Job's status if it has changed, and stores the new status in {@code tree}. */
    void status(CachedObject job, ObjectNode tree, JobSpec spec, JobStatus status) {
        JsonNode before = tree.path("status");
        ObjectNode now = status.tree().deepCopy();
        if (JsonValues.equal(before, now)) {
            return;
        }
        tree.set("status", now);
        ObjectNode answer = context.client().update(
                ApiPath.of(Resources.JOBS).in(job.meta().namespace()).named(job.meta().name()).sub("status"), tree);
        writes.wrote(job.meta().key(), context.informers().jobs(), answer);
        tree.withObject("metadata").put("resourceVersion",
                answer.path("metadata").path("resourceVersion").asString(""));
        int succeeded = grown(before, now, "succeeded");
        metrics.podsFinished(spec, succeeded, grown(before, now, "failed"));
        if (spec.indexed()) {
            metrics.indexesFinished(spec, succeeded, failedIndexes(spec, now) - failedIndexes(spec, before));
        }
    }

    private static int grown(JsonNode before, JsonNode now, String field) {
        return now.path(field).asInt(0) - before.path(field).asInt(0);
    }

    private static int failedIndexes(JobSpec spec, JsonNode status) {
        return Indexes.parse(status.path("failedIndexes").asString(""), spec.indexes()).size();
    }

    void event(CachedObject job, String reason, String message) {
        recorder.record(Event.normal(job.reference(), reason, message));
    }

    void warning(CachedObject job, String reason, String message) {
        recorder.record(Event.warning(job.reference(), reason, message));
    }
}
