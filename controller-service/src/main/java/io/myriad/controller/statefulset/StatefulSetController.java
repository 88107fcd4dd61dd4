package io.myriad.controller.statefulset;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.history.Revision;
import io.myriad.controller.history.RevisionHistory;
import io.myriad.controller.history.Revisions;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Availability;
import io.myriad.controller.pods.DeletionExpectations;
import io.myriad.controller.pods.OwnerEnqueuer;
import io.myriad.controller.pods.PendingPods;
import io.myriad.controller.pods.PodClaimer;
import io.myriad.controller.pods.PodWriter;
import io.myriad.controller.pods.StatusBatchDelays;

/** Maintains the pods of StatefulSets with their claims, and updates their status. */
public final class StatefulSetController implements LoopController {
    private static final String KIND = "StatefulSet";

    private final ControllerContext context;
    private final Informer<CachedObject> sets;
    private final Informer<Pod> pods;
    private final PodWriter writer;
    private final PodClaimer claimer;
    private final PodClaims.Access claims;
    private final RevisionHistory history;
    private final EventRecorder recorder;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final DeletionExpectations deleted;
    private final StatusBatchDelays countDelays = new StatusBatchDelays();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of objects synced concurrently */
    public StatefulSetController(int workers, ControllerContext context) {
        this.context = context;
        this.sets = context.informers().statefulSets();
        this.pods = context.informers().pods();
        this.recorder = context.recorder("statefulset-controller");
        this.writer = new PodWriter(context.client(), recorder, new StatefulSetEventMessages());
        this.claimer = new PodClaimer(Resources.STATEFUL_SETS, context.client(), pods, writer, writes);
        this.claims = new PodClaims.Access(context.client(), context.informers().volumeClaims(), recorder);
        this.deleted = new DeletionExpectations(context.informers().pods());
        this.loop = ControlLoop.over(sets, context, workers, this::reconcile)
                .weighing(new PendingPods(sets, Resources.STATEFUL_SETS, "replicas", "replicas"));
        this.history = new RevisionHistory(Resources.STATEFUL_SETS, KIND, "controller.kubernetes.io/hash", context,
                writes, loop::enqueue);
        sets.addHandler(ControlLoop.enqueueing(loop));
        pods.addHandler(new OwnerEnqueuer(KIND, sets, loop::enqueue,
                key -> loop.enqueueAfter(key, countDelays.millis(key))));
        claims.informer().addHandler(new ClaimHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /**
     * Enqueues a StatefulSet when a claim is deleted, since a new pod waits for its predecessor's stale claim to go.
     */
    private final class ClaimHandler implements InformerHandler<CachedClaim> {
        @Override
        public void deleted(ObjectKey key, CachedClaim last) {
            for (OwnerReference owner : last.meta().owners()) {
                int end = owner.name().lastIndexOf('-');
                if (owner.kind().equals(KIND)) {
                    loop.enqueue(new ObjectKey(key.namespace(), owner.name()));
                } else if (owner.kind().equals("Pod") && end > 0) {
                    loop.enqueue(new ObjectKey(key.namespace(), owner.name().substring(0, end)));
                }
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject object = sets.get(key);
        if (object == null) {
            writes.forget(key);
            history.forget(key);
            deleted.forget(key);
            countDelays.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ObjectNode tree = object.tree();
        StatefulSetView set = StatefulSetView.of(tree);
        List<Pod> owned = claimer.claim(object, pod -> set.ordinal(pod) >= 0);
        // No batching delay for OrderedReady, where each pod waits for the status of the previous one.
        countDelays.counted(key, set.ordered() ? 0 : owned.size());
        Instant now = context.clock().instant();
        JsonNode status = tree.path("status");
        if (object.meta().terminating()) {
            report(key, tree, set, owned, status.path("currentRevision").asString(""),
                    status.path("updateRevision").asString(""), Set.of(), now);
            return Requeue.NONE;
        }
        Revisions revisions = history.of(object, tree, status.path("collisionCount").asInt(0));
        if (revisions == null) {
            return Requeue.RETRY;
        }
        Revision newest = revisions.newest();
        Revision current = revisions.named(status.path("currentRevision").asString(""));
        Work work = new Work(key, object.reference(), tree, set, current, newest);
        @Nullable
        RuntimeException failure = null;
        try {
            work.carryOut(owned, now);
        } catch (StatusException | TransportException e) {
            failure = e;
        }
        report(key, tree, set, owned, current.name(), newest.name(), work.replaced, now);
        if (failure != null) {
            throw failure;
        }
        Set<String> used = owned.stream()
                .map(pod -> pod.meta().labels().getOrDefault(StatefulSetPlan.REVISION, ""))
                .collect(Collectors.toSet());
        history.delete(revisions.surplus(one -> one == newest || one == current || used.contains(one.name()),
                set.historyLimit()));
        return Requeue.after(Availability.nextMillis(owned, set.minReadySeconds(), now));
    }

    private void report(ObjectKey key, ObjectNode tree, StatefulSetView set, List<Pod> owned, String current,
            String newest, Set<String> replaced, Instant now) {
        if (StatefulSetStatus.update(tree, set, owned, current, newest, replaced, now)) {
            ApiPath path = ApiPath.of(Resources.STATEFUL_SETS).in(key.namespace()).named(key.name()).sub("status");
            writes.wrote(key, sets, context.client().update(path, tree));
        }
    }

    /** One sync of a StatefulSet. */
    private final class Work {
        private final ObjectKey key;
        private final ObjectReference owner;
        private final ObjectNode tree;
        private final StatefulSetView set;
        private final Revision current;
        private final Revision newest;
        private final PodClaims podClaims;
        /** The UIDs of the pods that this sync deleted for a rolling update. */
        private final Set<String> replaced = new HashSet<>();

        Work(ObjectKey key, ObjectReference owner, ObjectNode tree, StatefulSetView set, Revision current,
                Revision newest) {
            this.key = key;
            this.owner = owner;
            this.tree = tree;
            this.set = set;
            this.current = current;
            this.newest = newest;
            this.podClaims = new PodClaims(claims, owner, set,
                    tree.path("spec").path("selector").path("matchLabels"));
        }

        void carryOut(List<Pod> owned, Instant now) {
            StatefulSetPlan plan = StatefulSetPlan.of(set, owned, podClaims, newest.name(), now);
            Set<String> gone = deleted.among(key, owned);
            delete(plan.ended(), gone);
            plan.toRepair().forEach(this::repair);
            for (Pod pod : plan.pending()) {
                ApiClient.await(podClaims.create(set.ordinal(pod)));
            }
            create(plan.missing());
            delete(plan.condemned(), gone);
            delete(plan.outdated(), gone);
            plan.outdated().forEach(pod -> replaced.add(pod.meta().uid()));
        }

        private void create(List<Integer> ordinals) {
            List<ObjectNode> missing = new ArrayList<>(ordinals.size());
            JsonNode serviceName = tree.path("spec").path("serviceName");
            for (int ordinal : ordinals) {
                Revision revision = ordinal - set.start() < set.partition() ? current : newest;
                missing.add(ReplicaTemplate.pod(owner, set, serviceName, revision, ordinal));
            }
            writer.create(owner, missing,
                    pod -> podClaims.create(
                            StatefulSetView.ordinal(set.name(), pod.path("metadata").path("name").asString(""))),
                    made -> writes.wrote(key, pods, made));
        }

        private void delete(List<Pod> unwanted, Set<String> gone) {
            writer.delete(owner, unwanted.stream().filter(pod -> !gone.contains(pod.meta().uid())).toList(),
                    pod -> deleted.add(key, pod));
        }

        /**
         * Repairs a pod's identity labels and claim owners, which users may have changed or an adopted pod may lack.
         */
        private void repair(Pod pod) {
            String name = pod.meta().name();
            podClaims.updateOwners(pod);
            if (!set.wants(set.ordinal(pod))) {
                return; // the pod is condemned
            }
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            ObjectNode metadata = patch.putObject("metadata").put("uid", pod.meta().uid());
            ReplicaTemplate.identify(metadata.putObject("labels"), name, set.ordinal(pod));
            ApiErrors.ignoreNotFound(() -> writes.wrote(key, pods, context.client().patch(
                    ApiPath.of(Resources.PODS).in(key.namespace()).named(name), PatchType.STRATEGIC, patch)));
            recorder.record(Event.normal(owner, "SuccessfulUpdate",
                    new StatefulSetEventMessages().done("Update", owner, name)));
        }
    }

    /** Formats the messages of a StatefulSet's pod events. */
    private static final class StatefulSetEventMessages implements PodWriter.EventMessages {
        @Override
        public String done(String verb, ObjectReference owner, String pod) {
            return verb + " Pod " + pod + " in StatefulSet " + owner.name() + " successful";
        }

        @Override
        public String failed(String verb, ObjectReference owner, String pod, String why) {
            return verb + " Pod " + pod + " in StatefulSet " + owner.name() + " failed error: " + why;
        }
    }
}
