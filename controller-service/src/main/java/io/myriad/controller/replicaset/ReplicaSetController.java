package io.myriad.controller.replicaset;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.value.JsonValues;
import io.myriad.api.version.Feature;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Availability;
import io.myriad.controller.pods.DeletionExpectations;
import io.myriad.controller.pods.OwnerEnqueuer;
import io.myriad.controller.pods.PendingPods;
import io.myriad.controller.pods.PodClaimer;
import io.myriad.controller.pods.PodWriter;
import io.myriad.controller.pods.StatusBatchDelays;

/**
 * Maintains the number of pods of ReplicaSets, or of ReplicationControllers, and updates their status.
 *
 * <p>It waits until the cache contains its own writes: pods it created must have been observed, and pods it deleted
 * are not counted.
 */
public final class ReplicaSetController implements LoopController {
    /** The two kinds that this controller handles: ReplicaSet and ReplicationController. */
    public enum Variant {
        REPLICA_SET(Resources.REPLICA_SETS, "ReplicaSet", "replicaset-controller"),
        REPLICATION_CONTROLLER(Resources.REPLICATION_CONTROLLERS, "ReplicationController", "replication-controller");

        final GroupVersionResource resource;
        final String kind;
        final String eventSource;

        Variant(GroupVersionResource resource, String kind, String eventSource) {
            this.resource = resource;
            this.kind = kind;
            this.eventSource = eventSource;
        }
    }

    /** The interval of status updates during a sync that creates pods. It is shorter until the first one is ready. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST_PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Variant variant;
    private final ControllerContext context;
    private final Informer<CachedObject> workloads;
    private final Informer<Pod> pods;
    private final PodWriter writer;
    private final PodClaimer claimer;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final DeletionExpectations deleted;
    private final StatusBatchDelays countDelays = new StatusBatchDelays();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of objects synced concurrently */
    public ReplicaSetController(Variant variant, int workers, ControllerContext context) {
        this.variant = variant;
        this.context = context;
        this.workloads = variant == Variant.REPLICA_SET
                ? context.informers().replicaSets()
                : context.informers().replicationControllers();
        this.pods = context.informers().pods();
        this.writer = new PodWriter(context.client(), context.recorder(variant.eventSource));
        this.claimer = new PodClaimer(variant.resource, context.client(), pods, writer, writes);
        this.deleted = new DeletionExpectations(context.informers().pods());
        this.loop = ControlLoop.over(workloads, context, workers, this::reconcile)
                .weighing(new PendingPods(workloads, variant.resource, "replicas", "replicas"));
        workloads.addHandler(ControlLoop.enqueueing(loop));
        pods.addHandler(new OwnerEnqueuer(variant.kind, workloads, loop::enqueue, this::count));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Enqueues a workload with a batching delay, after a change that affects only its status counts. */
    private void count(ObjectKey key) {
        loop.enqueueAfter(key, countDelays.millis(key));
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject workload = workloads.get(key);
        if (workload == null) {
            writes.forget(key);
            deleted.forget(key);
            countDelays.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        return new Sync(key, workload).run();
    }

    /** Returns the pods of all workloads with the same controller, used to rank pods by co-located replicas. */
    private List<Pod> related(CachedObject workload, List<Pod> own) {
        OwnerReference controller = workload.meta().controller();
        if (controller == null) {
            return own;
        }
        Map<String, Pod> related = new LinkedHashMap<>();
        for (CachedObject sibling : workloads.byIndex(ClusterInformers.WORKLOADS_BY_CONTROLLER, controller.uid())) {
            for (Pod pod : pods.byIndex(ClusterInformers.PODS_BY_CONTROLLER, sibling.meta().uid())) {
                related.put(pod.meta().uid(), pod);
            }
        }
        return List.copyOf(related.values());
    }

    /** One sync of a workload. */
    private final class Sync {
        private final ObjectKey key;
        private final CachedObject workload;
        private final ObjectNode tree;
        private List<Pod> active = List.of();
        private int terminating;
        private long countedNanos;

        Sync(ObjectKey key, CachedObject workload) {
            this.key = key;
            this.workload = workload;
            this.tree = workload.tree();
        }

        Requeue run() {
            countPods();
            Instant now = context.clock().instant();
            int replicas = tree.path("spec").path("replicas").asInt(1);
            boolean acts = !workload.meta().terminating() && active.size() != replicas;
            if (acts) {
                try {
                    carryOut(ReplicaSetPlan.of(replicas, active,
                            active.size() > replicas ? related(workload, active) : active, now));
                } catch (StatusException | TransportException e) {
                    report(String.valueOf(e.getMessage()), context.clock().instant());
                    throw e;
                }
            }
            report("", acts ? context.clock().instant() : now);
            // After a write, its watch event requeues the key.
            return acts
                    ? Requeue.NONE
                    : Requeue.after(
                            Availability.nextMillis(active, tree.path("spec").path("minReadySeconds").asInt(0), now));
        }

        private void countPods() {
            countedNanos = context.nanoTime().getAsLong();
            List<Pod> owned = claimer.claim(workload);
            countDelays.counted(key, owned.size());
            active = new ArrayList<>(owned.size());
            terminating = 0;
            Set<String> gone = deleted.among(key, owned);
            for (Pod pod : owned) {
                if (pod.active() && !gone.contains(pod.meta().uid())) {
                    active.add(pod);
                } else if (!pod.finished()) {
                    terminating++;
                }
            }
        }

        private void carryOut(ReplicaSetPlan plan) {
            if (plan.create() > 0) {
                ObjectNode pod = PodWriter.fromTemplate(workload.reference(), tree.path("spec").path("template"));
                writer.createWithGeneratedNames(workload.reference(), Collections.nCopies(plan.create(), pod), made -> {
                    writes.wrote(key, pods, made);
                    reportProgress();
                }, lookup -> writes.mayHaveWritten(key, pods, lookup));
            } else {
                writer.delete(workload.reference(), plan.delete(), pod -> deleted.add(key, pod));
            }
        }

        /** Reports pods that have become ready while further ones are created, which takes long on a busy server. */
        private void reportProgress() {
            int reported = tree.path("status").path("readyReplicas").asInt(0);
            if (context.nanoTime().getAsLong()
                    - countedNanos < (reported == 0 ? FIRST_PROGRESS_NANOS : PROGRESS_NANOS)) {
                return;
            }
            try {
                countPods();
                if (active.stream().filter(Pod::ready).count() > reported) {
                    report("", context.clock().instant());
                }
            } catch (StatusException | TransportException e) {
                // The update at the end of the sync repeats the write, and handles its failure.
            }
        }

        private void report(String failure, Instant now) {
            ObjectNode status = ReplicaSetPlan.status(tree, active, terminating, failure, now);
            // A ReplicationController has no such field.
            if (variant == Variant.REPLICATION_CONTROLLER
                    || !context.features().isEnabled(Feature.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS)) {
                status.remove("terminatingReplicas");
            }
            if (JsonValues.equal(tree.path("status"), status)) {
                return;
            }
            ApiPath path = ApiPath.of(variant.resource).in(key.namespace()).named(key.name()).sub("status");
            ObjectNode updated = context.client().update(path, tree.objectNode().setAll(tree).set("status", status));
            writes.wrote(key, workloads, updated);
            tree.set("status", status).withObjectProperty("metadata").set("resourceVersion",
                    updated.path("metadata").path("resourceVersion"));
        }
    }
}
