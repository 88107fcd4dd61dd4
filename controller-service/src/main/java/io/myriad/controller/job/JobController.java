package io.myriad.controller.job;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.wait.Backoff;
import io.myriad.control.client.Resources;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.OwnerEnqueuer;
import io.myriad.controller.pods.PendingPods;
import io.myriad.controller.pods.PodClaimer;
import io.myriad.controller.pods.PodWriter;

/** Runs the pods of Jobs and reports their status. {@link JobSync} syncs a single Job. */
public final class JobController implements Controller {
    private static final String OWN_NAME = "kubernetes.io/job-controller";
    /** The delay for batching pod changes into one sync. */
    private static final long PODS_MILLIS = 100;
    /**
     * The longer batching delay for starting pods, which change several times but affect only the Job's ready count.
     */
    private static final long READINESS_MILLIS = 1000;
    /** Caps the retry backoff, so that a Job blocked by a quota starts within a minute once there is room. */
    private static final Backoff RETRY = new Backoff(5, 60_000);

    private final Informer<CachedObject> jobs;
    private final boolean skipBackoff;
    private final JobMetrics metrics;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final PodClaimer claimer;
    private final JobWriter writer;
    private final OrphanPodFinalizerRemover orphans;
    private final Informer<Pod> pods;
    /** The state of each Job between syncs, by Job UID. */
    private final Map<String, JobExpectations> memories = new ConcurrentHashMap<>();
    private final ControlLoop<ObjectKey> loop;

    /**
     * @param workers the number of Jobs synced concurrently
     * @param skipBackoff whether failed pods are replaced without a delay
     */
    public JobController(int workers, boolean skipBackoff, ControllerContext context) {
        this.skipBackoff = skipBackoff;
        this.jobs = context.informers().jobs();
        this.metrics = new JobMetrics(context.registry());
        this.pods = context.informers().pods();
        EventRecorder recorder = context.recorder("job-controller");
        PodWriter podWriter = new PodWriter(context.client(), recorder);
        this.claimer = new PodClaimer(Resources.JOBS, context.client(), pods, podWriter, writes, JobPod.FINALIZER);
        this.writer = new JobWriter(context, podWriter, recorder, writes, metrics);
        this.loop = ControlLoop.over(jobs, context, workers, RETRY, this::reconcile)
                .weighing(new PendingPods(jobs, Resources.JOBS, "parallelism", "active"));
        this.orphans = new OrphanPodFinalizerRemover(workers, podWriter, context);
        jobs.addHandler(new JobHandler());
        pods.addHandler(new OwnerEnqueuer("Job", jobs, this::podsChanged,
                key -> loop.enqueueAfter(key, READINESS_MILLIS)));
        pods.addHandler(new TerminatedPodCounter(metrics));
    }

    private void podsChanged(ObjectKey key) {
        loop.enqueueAfter(key, PODS_MILLIS);
    }

    @Override
    public String name() {
        return loop.name();
    }

    @Override
    public void start() {
        memories.clear();
        loop.start();
        orphans.start();
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        return CompletableFuture.allOf(loop.stop(graceMillis), orphans.stop(graceMillis));
    }

    /** Returns the Job's {@code managedBy} if it names another controller, otherwise empty. */
    static String otherManager(JsonNode job) {
        String manager = job.path("spec").path("managedBy").asString("");
        return manager.equals(OWN_NAME) ? "" : manager;
    }

    private final class JobHandler implements InformerHandler<CachedObject> {
        @Override
        public void added(ObjectKey key, CachedObject now, boolean initial) {
            loop.enqueue(key);
            String manager = otherManager(now.tree());
            if (!manager.isEmpty()) {
                metrics.managedElsewhere(manager);
            }
        }

        @Override
        public void updated(ObjectKey key, CachedObject before, CachedObject now) {
            if (before.meta().generation() == now.meta().generation()) {
                podsChanged(key); // most likely our own status update after a pod change
            } else {
                loop.enqueue(key);
            }
        }

        @Override
        public void deleted(ObjectKey key, CachedObject last) {
            memories.remove(last.meta().uid());
            orphans.leftBy(last);
            loop.enqueue(key);
        }
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject job = jobs.get(key);
        if (job == null) {
            writes.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            metrics.stale();
            return Requeue.RETRY;
        }
        ObjectNode tree = job.tree();
        if (!otherManager(tree).isEmpty()) {
            return Requeue.NONE;
        }
        if (JobStatus.finished(tree.path("status"))) {
            memories.remove(job.meta().uid());
            orphans.leftBy(job);
            return Requeue.NONE;
        }
        List<Pod> owned = claimer.claim(job);
        JobExpectations memory = memories.computeIfAbsent(job.meta().uid(), any -> new JobExpectations());
        if (!memory.catchUp(owned, pods)) {
            return Requeue.RETRY;
        }
        writer.confirm(job, owned, memory);
        try {
            return new JobSync(job, tree, owned, memory, writer, skipBackoff).run();
        } finally {
            memory.lastRound = pods.writeWithoutVersion();
        }
    }
}
