package io.myriad.controller.cronjob;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;

/** The API requests and events of the CronJob controller. */
final class CronJobWriter {
    private static final Duration[] SKEW_BOUNDS = IntStream.range(0, 10).mapToObj(i -> Duration.ofSeconds(1L << i))
            .toArray(Duration[]::new);

    private final ControllerContext context;
    private final ConsistencyStore<ObjectKey> writes;
    private final EventRecorder recorder;
    private final Timer skew;

    CronJobWriter(ControllerContext context, ConsistencyStore<ObjectKey> writes) {
        this.context = context;
        this.writes = writes;
        this.recorder = context.recorder("cronjob-controller");
        this.skew = Timer.builder("cronjob_controller_job_creation_skew_duration")
                .serviceLevelObjectives(SKEW_BOUNDS).register(context.registry());
    }

    Instant now() {
        return context.clock().instant();
    }

    /** Returns the milliseconds until the CronJob's next run; 0 for an invalid schedule, so that a sync reports it. */
    long untilNext(CachedObject cronJob, JsonNode tree) {
        try {
            return CronJobSync.timetable(cronJob, tree).waitMillis(now());
        } catch (IllegalArgumentException e) {
            return 0;
        }
    }

    private static ApiPath job(CachedObject cronJob, String name) {
        return ApiPath.of(Resources.JOBS).in(cronJob.meta().namespace()).named(name);
    }

    /** Reads a Job from the API server. Returns null if it does not exist. */
    @Nullable
    ObjectNode get(CachedObject cronJob, String job) {
        return context.client().find(job(cronJob, job));
    }

    /** Reads the CronJob from the API server. Returns null if it does not exist. */
    @Nullable
    ObjectNode getLive(CachedObject cronJob) {
        return context.client().find(
                ApiPath.of(Resources.CRON_JOBS).in(cronJob.meta().namespace()).named(cronJob.meta().name()));
    }

    /** Creates a Job. Returns null if it already exists. */
    @Nullable
    ObjectNode create(CachedObject cronJob, ObjectNode job, Instant scheduled) {
        try {
            ObjectNode created = context.client()
                    .create(ApiPath.of(Resources.JOBS).in(cronJob.meta().namespace()), job);
            writes.wrote(cronJob.meta().key(), context.informers().jobs(), created);
            skew.record(Math.max(0, Duration.between(scheduled, now()).toMillis()), TimeUnit.MILLISECONDS);
            return created;
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.ALREADY_EXISTS) {
                return null;
            }
            throw e;
        }
    }

    /** Deletes a Job with background propagation. */
    void delete(CachedObject cronJob, String job) {
        context.client().delete(job(cronJob, job), DeleteOptions.DEFAULT.withPropagation("Background"));
    }

    void status(CachedObject cronJob, ObjectNode tree) {
        writes.wrote(cronJob.meta().key(), context.informers().cronJobs(),
                context.client().update(ApiPath.of(Resources.CRON_JOBS).in(cronJob.meta().namespace())
                        .named(cronJob.meta().name()).sub("status"), tree));
    }

    void event(CachedObject cronJob, String reason, String message) {
        recorder.record(Event.normal(cronJob.reference(), reason, message));
    }

    void warning(CachedObject cronJob, String reason, String message) {
        recorder.record(Event.warning(cronJob.reference(), reason, message));
    }
}
