package io.myriad.controller.job;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.PodWriter;

/**
 * Removes the Job tracking finalizer from orphaned pods, which no Job will count and which could otherwise never be
 * deleted.
 */
final class OrphanPodFinalizerRemover implements InformerHandler<Pod> {
    private final ControllerContext context;
    private final Informer<CachedObject> jobs;
    private final Informer<Pod> pods;
    private final PodWriter writer;
    private final ControlLoop<ObjectKey> loop;

    OrphanPodFinalizerRemover(int workers, PodWriter writer, ControllerContext context) {
        this.context = context;
        this.jobs = context.informers().jobs();
        this.pods = context.informers().pods();
        this.writer = writer;
        this.loop = new ControlLoop<>(context.named("job_orphan_pod"), workers, this::suspects, this::reconcile);
        pods.addHandler(this);
    }

    void start() {
        loop.start();
    }

    CompletableFuture<Void> stop(long graceMillis) {
        return loop.stop(graceMillis);
    }

    @Override
    public void added(ObjectKey key, Pod now, boolean initial) {
        if (!initial && suspect(now)) {
            loop.enqueue(key);
        }
    }

    @Override
    public void updated(ObjectKey key, Pod before, Pod now) {
        if (suspect(now)) {
            loop.enqueue(key);
        }
    }

    /** Enqueues the tracked pods of a finished or deleted Job. */
    void leftBy(CachedObject job) {
        for (Pod pod : pods.byIndex(ClusterInformers.PODS_BY_CONTROLLER, job.meta().uid())) {
            if (pod.tracked()) {
                loop.enqueue(pod.meta().key());
            }
        }
        for (Pod pod : pods.selectedBy(ClusterInformers.ORPHAN_PODS, job.meta().namespace(), job.selector())) {
            if (pod.tracked()) {
                loop.enqueue(pod.meta().key());
            }
        }
    }

    private List<ObjectKey> suspects() {
        return pods.values().stream().filter(this::suspect).map(pod -> pod.meta().key()).toList();
    }

    /** Whether a pod has the tracking finalizer but no owning Job in the cache. */
    private boolean suspect(Pod pod) {
        return pod.tracked() && (pod.meta().controller() == null || job(pod) == null);
    }

    private @Nullable CachedObject job(Pod pod) {
        OwnerReference controller = pod.meta().controller();
        CachedObject job = controller == null || !isJob(controller)
                ? null
                : jobs.get(pod.meta().namespace(), controller.name());
        return job != null && job.meta().uid().equals(pod.meta().controllerUid()) ? job : null;
    }

    private static boolean isJob(OwnerReference owner) {
        return owner.kind().equals("Job") && owner.apiVersion().equals("batch/v1");
    }

    private Requeue reconcile(ObjectKey key) {
        Pod pod = pods.get(key);
        if (pod != null && pod.tracked() && abandoned(pod)) {
            writer.removeFinalizer(List.of(pod), JobPod.FINALIZER, removed -> {});
        }
        return Requeue.NONE;
    }

    private boolean abandoned(Pod pod) {
        OwnerReference controller = pod.meta().controller();
        if (controller == null) {
            return !adoptable(pod);
        }
        if (!isJob(controller)) {
            // Third-party controllers may manage this finalizer themselves; the other built-in ones do not.
            return controller.apiVersion().equals("apps/v1") || controller.apiVersion().equals("v1");
        }
        CachedObject known = job(pod);
        JsonNode job = known == null ? fresh(pod, controller) : known.tree();
        return job == null || JobStatus.finished(job.path("status")) && JobController.otherManager(job).isEmpty();
    }

    /** Whether a Job is about to adopt the pod and count it. */
    private boolean adoptable(Pod pod) {
        return !pod.meta().terminating() && jobs
                .selecting(ClusterInformers.BY_SELECTOR, pod.meta().namespace(), pod.meta().labels()).stream()
                .anyMatch(job -> !job.meta().terminating() && counts(job.tree()));
    }

    /** Whether the Job is unfinished and managed by this controller. */
    private static boolean counts(JsonNode job) {
        return !JobStatus.finished(job.path("status")) && JobController.otherManager(job).isEmpty();
    }

    /**
     * Reads a pod's Job from the API server, since the Job cache may lag behind the pod cache. Returns null if it is
     * gone.
     */
    private @Nullable JsonNode fresh(Pod pod, OwnerReference controller) {
        JsonNode job = context.client()
                .find(ApiPath.of(Resources.JOBS).in(pod.meta().namespace()).named(controller.name()));
        return job != null && job.path("metadata").path("uid").asString("").equals(controller.uid()) ? job : null;
    }
}
