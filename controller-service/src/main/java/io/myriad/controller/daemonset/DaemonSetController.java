package io.myriad.controller.daemonset;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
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
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Availability;
import io.myriad.controller.pods.DeletionExpectations;
import io.myriad.controller.pods.OwnerEnqueuer;
import io.myriad.controller.pods.PodClaimer;
import io.myriad.controller.pods.PodWriter;
import io.myriad.controller.pods.StatusBatchDelays;

/** Reconciles DaemonSets: creates and deletes their pods on nodes, and updates their status. */
public final class DaemonSetController implements LoopController {
    private static final String KIND = "DaemonSet";
    /** Maximum number of pods created or deleted in one sync. */
    private static final int BURST_MAX = 500;
    private static final int UP_TO_DATE_DELAY_FACTOR = 5;

    private final ControllerContext context;
    private final Informer<CachedObject> sets;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final EventRecorder recorder;
    private final PodWriter writer;
    private final PodClaimer claimer;
    private final RevisionHistory history;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final DeletionExpectations deleted;
    private final StatusBatchDelays countDelays = new StatusBatchDelays();
    private final FailureBackoff failures = new FailureBackoff();
    /** The node constraints of each DaemonSet, as of its last sync. */
    private final Map<ObjectKey, Placement> placements = new ConcurrentHashMap<>();
    /** The DaemonSets that had a pod of the current template on each of their nodes at their last sync. */
    private final Set<ObjectKey> upToDate = ConcurrentHashMap.newKeySet();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of objects synced concurrently */
    public DaemonSetController(int workers, ControllerContext context) {
        this.context = context;
        this.sets = context.informers().daemonSets();
        this.pods = context.informers().pods();
        this.nodes = context.informers().nodes();
        this.recorder = context.recorder("daemonset-controller");
        this.writer = new PodWriter(context.client(), recorder);
        this.claimer = new PodClaimer(Resources.DAEMON_SETS, context.client(), pods, writer, writes);
        this.deleted = new DeletionExpectations(context.informers().pods());
        this.loop = ControlLoop.over(sets, context, workers, this::reconcile);
        this.history = new RevisionHistory(Resources.DAEMON_SETS, KIND, DaemonPods.HASH, context, writes,
                loop::enqueue);
        sets.addHandler(ControlLoop.enqueueing(loop));
        pods.addHandler(new OwnerEnqueuer(KIND, sets, loop::enqueue, this::statusChanged));
        nodes.addHandler(new NodeHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private void count(ObjectKey key) {
        loop.enqueueAfter(key, countDelays.millis(key));
    }

    /** Without a rolling update, the status of a pod changes little but counts, which need not be recalculated as often. */
    private void statusChanged(ObjectKey key) {
        loop.enqueueAfter(key, countDelays.millis(key) * (upToDate.contains(key) ? UP_TO_DATE_DELAY_FACTOR : 1));
    }

    /** Enqueues the DaemonSets whose placement is affected by a node change. */
    private final class NodeHandler implements InformerHandler<Node> {
        @Override
        public void added(ObjectKey key, Node now, boolean initial) {
            if (!initial) {
                wake(null, now);
            }
        }

        @Override
        public void updated(ObjectKey key, Node before, Node now) {
            if (!before.taints().equals(now.taints()) || !before.meta().labels().equals(now.meta().labels())) {
                wake(before, now);
            }
        }

        @Override
        public void deleted(ObjectKey key, Node last) {
            wake(last, null);
        }

        private void wake(@Nullable Node before, @Nullable Node now) {
            placements.forEach((key, placement) -> {
                if ((before != null && placement.shouldRun(before)) != (now != null && placement.shouldRun(now))
                        || (before != null && placement.shouldContinueRunning(before)) != (now != null
                                && placement.shouldContinueRunning(now))) {
                    count(key);
                }
            });
        }
    }

    private Requeue reconcile(ObjectKey key) {
        upToDate.remove(key);
        CachedObject object = sets.get(key);
        if (object == null) {
            writes.forget(key);
            history.forget(key);
            deleted.forget(key);
            countDelays.forget(key);
            failures.forget(key);
            placements.remove(key);
            return Requeue.NONE;
        }
        if (object.meta().terminating()) {
            return Requeue.NONE; // its revisions may be gone, and outdated pods cannot be identified without them
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ObjectNode tree = object.tree();
        DaemonSetView set = DaemonSetView.of(tree);
        Placement placement = Placement.of(DaemonPods.spec(set.template().path("spec")));
        placements.put(key, placement);
        JsonNode collisions = tree.path("status").path("collisionCount");
        Revisions revisions = history.of(object, tree, collisions.isNumber() ? collisions.asInt() : null);
        if (revisions == null) {
            return Requeue.RETRY;
        }
        List<Pod> owned = claimer.claim(object);
        countDelays.counted(key, owned.size());
        if (revisions.same().size() > 1) {
            mergeDuplicates(key, revisions, owned);
            return Requeue.RETRY;
        }
        Instant now = context.clock().instant();
        String hash = hash(revisions.newest());
        Map<String, List<Pod>> byNode = DaemonSetPlan.byNode(owned);
        DaemonSetPlan.Input situation = new DaemonSetPlan.Input(set, placement, hash,
                concerned(placement, byNode.keySet()), byNode, now);
        FailureBackoff.ForSet backoff = failures.of(key, object.meta().uid(), object.meta().generation(), now);
        @Nullable
        RuntimeException failure = null;
        boolean acts = deleted.among(key, owned).isEmpty(); // wait until the cache has observed our deletions
        if (acts) {
            failure = execute(key, object.reference(), situation, DaemonSetPlan.of(situation, backoff::admits));
        }
        if (DaemonSetStatus.update(tree, situation, acts)) {
            ApiPath path = ApiPath.of(Resources.DAEMON_SETS).in(key.namespace()).named(key.name()).sub("status");
            writes.wrote(key, sets, context.client().update(path, tree));
        }
        if (acts && DaemonSetStatus.isUpToDate(tree)) {
            upToDate.add(key);
        }
        if (failure != null) {
            throw failure;
        }
        truncate(revisions, owned, set.historyLimit());
        long available = Availability.nextMillis(owned, set.minReadySeconds(), now);
        long replaceable = backoff.nextMillis();
        return Requeue.after(available).orEarlier(Requeue.after(replaceable));
    }

    /** Returns the nodes that a DaemonSet may select, and those for which it has pods. */
    private Collection<Node> concerned(Placement placement, Set<String> withPods) {
        List<LabelSelector> selectors = placement.selectors();
        if (selectors.contains(LabelSelector.everything())) {
            return nodes.values();
        }
        Map<String, Node> found = new HashMap<>();
        for (LabelSelector selector : selectors) {
            nodes.selectedBy(ClusterInformers.NODES_BY_LABELS, "", selector)
                    .forEach(node -> found.put(node.meta().name(), node));
        }
        withPods.forEach(name -> found.computeIfAbsent(name, _ -> nodes.get("", name)));
        return found.values();
    }

    private static String hash(Revision revision) {
        return revision.object().meta().labels().getOrDefault(DaemonPods.HASH, revision.name());
    }

    /** Executes the plan and returns the first error. Failed creations do not prevent deletions. */
    private @Nullable RuntimeException execute(ObjectKey key, ObjectReference owner,
            DaemonSetPlan.Input situation, DaemonSetPlan plan) {
        for (Pod pod : plan.ended()) {
            String which = "daemon pod " + key.namespace() + "/" + pod.meta().name() + " on node " + pod.targetNode();
            recorder.record(pod.phase().equals("Failed")
                    ? Event.warning(owner, "FailedDaemonPod", "Found failed " + which + ", will try to kill it")
                    : Event.normal(owner, "SucceededDaemonPod",
                            "Found succeeded " + which + ", will try to delete it"));
        }
        @Nullable
        RuntimeException failure = null;
        try {
            if (!plan.create().isEmpty()) {
                ObjectNode template = DaemonPods.template(owner, situation.set(), situation.hash());
                writer.createWithGeneratedNames(owner, plan.create().stream().limit(BURST_MAX)
                        .map(node -> DaemonPods.on(template, node)).toList(), made -> writes.wrote(key, pods, made),
                        lookup -> writes.mayHaveWritten(key, pods, lookup));
            }
        } catch (StatusException | TransportException e) {
            failure = e;
        }
        try {
            writer.delete(owner, plan.delete().stream().limit(BURST_MAX).toList(), pod -> deleted.add(key, pod));
        } catch (StatusException | TransportException e) {
            failure = failure == null ? e : failure;
        }
        return failure;
    }

    /**
     * Merges duplicate revisions of the current template, which users can create. They would make up-to-date pods look
     * outdated.
     */
    private void mergeDuplicates(ObjectKey key, Revisions revisions, List<Pod> owned) {
        Revision kept = revisions.newest();
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").putObject("labels").put(DaemonPods.HASH, hash(kept));
        List<Revision> others = revisions.same().subList(0, revisions.same().size() - 1);
        Set<String> hashes = others.stream().map(DaemonSetController::hash).collect(Collectors.toSet());
        for (Pod pod : owned) {
            if (hashes.contains(pod.meta().labels().getOrDefault(DaemonPods.HASH, ""))) {
                ApiErrors.ignoreNotFound(() -> writes.wrote(key, pods, context.client().patch(
                        ApiPath.of(Resources.PODS).in(key.namespace()).named(pod.meta().name()), PatchType.MERGE,
                        patch)));
            }
        }
        history.delete(others);
    }

    private void truncate(Revisions revisions, List<Pod> owned, int limit) {
        if (revisions.all().size() - 1 <= limit) {
            return;
        }
        Set<String> used = owned.stream().map(pod -> pod.meta().labels().getOrDefault(DaemonPods.HASH, ""))
                .collect(Collectors.toSet());
        int usedOnes = (int) revisions.all().stream()
                .filter(one -> one != revisions.newest() && used.contains(hash(one))).count();
        history.delete(revisions.surplus(one -> one == revisions.newest() || used.contains(hash(one)),
                limit - usedOnes));
    }
}
