package io.myriad.controller.ttlafterfinished;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Timer;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;

/** Deletes finished Jobs when their {@code ttlSecondsAfterFinished} expires. */
public final class TtlAfterFinishedController implements LoopController {
    /** Exponential histogram buckets, starting at 100 ms. */
    private static final Duration[] BOUNDS = IntStream.range(0, 14).mapToObj(i -> Duration.ofMillis(100L << i))
            .toArray(Duration[]::new);

    private final ControllerContext context;
    private final Informer<CachedObject> jobs;
    private final ControlLoop<ObjectKey> loop;
    private final Timer delay;

    /** @param workers the number of Jobs synced concurrently */
    public TtlAfterFinishedController(int workers, ControllerContext context) {
        this.context = context;
        this.jobs = context.informers().jobs();
        this.loop = ControlLoop.over(jobs, context, workers, this::reconcile);
        this.delay = Timer.builder("ttl_after_finished_controller_job_deletion_duration")
                .serviceLevelObjectives(BOUNDS).register(context.registry());
        jobs.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject job = jobs.get(key);
        Instant expiry = job == null ? null : Expiry.of(job.tree());
        if (expiry == null) {
            return Requeue.NONE;
        }
        long remainingMillis = remainingMillis(expiry);
        if (remainingMillis == 0) {
            ApiErrors.ignoreNotFound(() -> deleteIfExpired(key));
        }
        return Requeue.after(remainingMillis);
    }

    private long remainingMillis(Instant expiry) {
        return Math.max(0, Duration.between(context.clock().instant(), expiry).toMillis());
    }

    /** Rereads the Job from the API server before deleting it, since its TTL may just have been extended. */
    private void deleteIfExpired(ObjectKey key) {
        ApiPath path = ApiPath.of(Resources.JOBS).in(key.namespace()).named(key.name());
        ObjectNode fresh = context.client().get(path);
        Instant expiry = Expiry.of(fresh);
        if (expiry != null && remainingMillis(expiry) == 0) {
            context.client().delete(path,
                    DeleteOptions.ofUid(fresh.path("metadata").path("uid").asString("")).withPropagation("Foreground"));
            delay.record(Duration.between(expiry, context.clock().instant()).toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
