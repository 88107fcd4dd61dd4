package io.myriad.controller.cronjob;

import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;

/** Creates the Jobs of CronJobs on schedule and deletes old ones. {@link CronJobSync} syncs a single CronJob. */
public final class CronJobController implements LoopController {
    private final Informer<CachedObject> cronJobs;
    private final Informer<CachedObject> jobs;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final CronJobWriter writer;
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of CronJobs synced concurrently */
    public CronJobController(int workers, ControllerContext context) {
        this.cronJobs = context.informers().cronJobs();
        this.jobs = context.informers().jobs();
        this.writer = new CronJobWriter(context, writes);
        this.loop = ControlLoop.over(cronJobs, context, workers, this::reconcile);
        cronJobs.addHandler(new CronJobHandler());
        jobs.addHandler(new JobHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private final class CronJobHandler implements InformerHandler<CachedObject> {
        @Override
        public void added(ObjectKey key, CachedObject now, boolean initial) {
            loop.enqueue(key);
        }

        /** Requeues a changed CronJob. A new schedule applies from now on; its past run times are not caught up. */
        @Override
        public void updated(ObjectKey key, CachedObject before, CachedObject now) {
            if (before.meta().generation() != now.meta().generation()) {
                JsonNode cronJob = now.tree();
                if (!schedule(before.tree()).equals(schedule(cronJob))) {
                    loop.enqueueAfter(key, writer.untilNext(now, cronJob));
                    return;
                }
            }
            loop.enqueue(key);
        }

        private static List<JsonNode> schedule(JsonNode cronJob) {
            return List.of(cronJob.path("spec").path("schedule"), cronJob.path("spec").path("timeZone"));
        }

        @Override
        public void deleted(ObjectKey key, CachedObject last) {
            loop.enqueue(key);
        }
    }

    private final class JobHandler implements InformerHandler<CachedObject> {
        @Override
        public void added(ObjectKey key, CachedObject now, boolean initial) {
            wake(now);
        }

        @Override
        public void updated(ObjectKey key, CachedObject before, CachedObject now) {
            if (!before.meta().controllerUid().equals(now.meta().controllerUid())) {
                wake(before);
            }
            wake(now);
        }

        @Override
        public void deleted(ObjectKey key, CachedObject last) {
            wake(last);
        }

        private void wake(CachedObject job) {
            OwnerReference controller = job.meta().controller();
            if (controller != null && controller.kind().equals("CronJob")) {
                loop.enqueue(new ObjectKey(job.meta().namespace(), controller.name()));
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject cronJob = cronJobs.get(key);
        if (cronJob == null) {
            writes.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        return new CronJobSync(cronJob,
                jobs.byIndex(ClusterInformers.WORKLOADS_BY_CONTROLLER, cronJob.meta().uid()), writer).run();
    }
}
