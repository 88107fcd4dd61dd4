package io.myriad.controller.deployment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;
import io.myriad.api.version.Feature;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.ControllerRefClaims;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Ownership;
import io.myriad.controller.pods.PodTemplates;

/** Reconciles Deployments: applies the next step that {@link Rollout} returns. */
public final class DeploymentController implements LoopController {
    private static final int NAME_CHARS_MAX = 253;

    private final ControllerContext context;
    private final Informer<CachedObject> deployments;
    private final Informer<CachedObject> replicaSets;
    private final Informer<Pod> pods;
    private final EventRecorder recorder;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of Deployments synced concurrently */
    public DeploymentController(int workers, ControllerContext context) {
        this.context = context;
        this.deployments = context.informers().deployments();
        this.replicaSets = context.informers().replicaSets();
        this.pods = context.informers().pods();
        this.recorder = context.recorder(context.name());
        this.loop = ControlLoop.over(deployments, context, workers, this::reconcile);
        deployments.addHandler(ControlLoop.enqueueing(loop));
        replicaSets.addHandler(new ReplicaSetHandler());
        pods.addHandler(new PodHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Enqueues the Deployments affected by a ReplicaSet change. */
    private final class ReplicaSetHandler implements InformerHandler<CachedObject> {
        @Override
        public void added(ObjectKey key, CachedObject now, boolean initial) {
            if (!initial) {
                wake(now, true);
            }
        }

        @Override
        public void updated(ObjectKey key, CachedObject before, CachedObject now) {
            boolean moved = !before.meta().controllerUid().equals(now.meta().controllerUid());
            if (moved) {
                wake(before, false);
            }
            wake(now, moved || !before.meta().labels().equals(now.meta().labels()));
        }

        @Override
        public void deleted(ObjectKey key, CachedObject last) {
            wake(last, false);
        }

        private void wake(CachedObject replicaSet, boolean offer) {
            OwnerReference controller = replicaSet.meta().controller();
            if (controller != null) {
                if (controller.kind().equals("Deployment")) {
                    loop.enqueue(new ObjectKey(replicaSet.meta().namespace(), controller.name()));
                }
            } else if (offer && !replicaSet.meta().terminating()) {
                for (CachedObject one : deployments.selecting(ClusterInformers.BY_SELECTOR,
                        replicaSet.meta().namespace(), replicaSet.meta().labels())) {
                    loop.enqueue(one.meta().key());
                }
            }
        }
    }

    /**
     * Enqueues a Recreate Deployment when an old pod is deleted or finishes, which the ReplicaSet's status does not
     * show.
     */
    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (!before.finished() && now.finished()) {
                wake(now);
            }
        }

        @Override
        public void deleted(ObjectKey key, Pod last) {
            wake(last);
        }

        private void wake(Pod pod) {
            OwnerReference controller = pod.meta().controller();
            if (controller == null || !controller.kind().equals("ReplicaSet")) {
                return;
            }
            CachedObject replicaSet = replicaSets.get(pod.meta().namespace(), controller.name());
            OwnerReference owner = replicaSet == null ? null : replicaSet.meta().controller();
            if (owner != null && owner.kind().equals("Deployment")) {
                loop.enqueue(new ObjectKey(pod.meta().namespace(), owner.name()));
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject deployment = deployments.get(key);
        if (deployment == null) {
            writes.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ObjectNode tree = deployment.tree();
        if (tree.path("spec").path("selector").isEmpty()) {
            return selectsAll(key, deployment, tree);
        }
        Map<String, CachedObject> owned = new HashMap<>();
        List<ReplicaSetView> views = new ArrayList<>();
        for (CachedObject replicaSet : claim(key, deployment)) {
            owned.put(replicaSet.meta().uid(), replicaSet);
            views.add(ReplicaSetView.of(replicaSet));
        }
        Rollback rollback = deployment.meta().terminating() || tree.path("spec").path("paused").asBoolean(false)
                ? null
                : Rollback.of(tree, views);
        if (rollback != null) {
            recorder.record(new Event(deployment.reference(), null, rollback.warning(), rollback.reason(), "",
                    rollback.message()));
            writes.wrote(key, deployments, context.client().update(path(key), rollback.deployment()));
            return Requeue.NONE;
        }
        DeploymentView view = DeploymentView.of(tree);
        Instant now = context.clock().instant();
        Rollout.Decision decision = Rollout.decide(view, views, view.rolling() ? Set.of() : running(owned.keySet()),
                now);
        for (Rollout.Change change : decision.changes()) {
            change(key, deployment, owned, change);
        }
        if (decision.creation() != null && !create(key, deployment, tree, decision, decision.creation(), now)) {
            return Requeue.RETRY;
        }
        for (ReplicaSetView old : decision.deletions()) {
            delete(key, old);
        }
        report(key, tree, decision);
        return Requeue.after(decision.requeueMillis());
    }

    /** Handles an empty selector. Validation rejects it, but older stored objects may have one. */
    private Requeue selectsAll(ObjectKey key, CachedObject deployment, ObjectNode tree) {
        recorder.record(Event.warning(deployment.reference(), "SelectingAll",
                "This deployment is selecting all pods. A non-empty selector is required."));
        ObjectNode status = tree.withObject("status");
        if (status.path("observedGeneration").asLong(0) < deployment.meta().generation()) {
            status.put("observedGeneration", deployment.meta().generation());
            writes.wrote(key, deployments, context.client().update(path(key).sub("status"), tree));
        }
        return Requeue.NONE;
    }

    /** Adopts and releases ReplicaSets, and returns those that the Deployment then owns. */
    private List<CachedObject> claim(ObjectKey key, CachedObject deployment) {
        List<CachedObject> candidates = new ArrayList<>(
                replicaSets.byIndex(ClusterInformers.WORKLOADS_BY_CONTROLLER, deployment.meta().uid()));
        candidates.addAll(replicaSets.selectedBy(ClusterInformers.ORPHANS, key.namespace(), deployment.selector()));
        ControllerRefClaims<CachedObject> claims = ControllerRefClaims.of(deployment, candidates, CachedObject::meta);
        for (CachedObject released : claims.released()) {
            ObjectNode metadata = JsonNodes.FACTORY.objectNode().put("uid", released.meta().uid());
            metadata.putArray("ownerReferences").addObject().put("$patch", "delete").put("uid",
                    deployment.meta().uid());
            patchOwners(key, released, metadata);
        }
        if (!claims.adoptable().isEmpty() && mayAdopt(key, deployment)) {
            for (CachedObject orphan : claims.adoptable()) {
                ObjectNode metadata = JsonNodes.FACTORY.objectNode().put("uid", orphan.meta().uid());
                metadata.putArray("ownerReferences").add(Ownership.controller(deployment.reference()));
                if (patchOwners(key, orphan, metadata)) {
                    claims.owned().add(orphan);
                }
            }
        }
        return claims.owned();
    }

    private boolean mayAdopt(ObjectKey key, CachedObject deployment) {
        JsonNode fresh = context.client().get(path(key)).path("metadata");
        return fresh.path("uid").asString("").equals(deployment.meta().uid()) && !fresh.has("deletionTimestamp");
    }

    /** Patches a ReplicaSet's owner references. Returns whether it still exists and the patch was applied. */
    private boolean patchOwners(ObjectKey key, CachedObject replicaSet, ObjectNode metadata) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.set("metadata", metadata);
        try {
            writes.wrote(key, replicaSets,
                    context.client().patch(path(replicaSet.meta().key(), false), PatchType.STRATEGIC, patch));
            return true;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND && e.status().reason() != StatusReason.INVALID) {
                throw e;
            }
            return false;
        }
    }

    private Set<String> running(Set<String> replicaSetUids) {
        Set<String> running = new HashSet<>();
        for (String uid : replicaSetUids) {
            if (pods.byIndex(ClusterInformers.PODS_BY_CONTROLLER, uid).stream().anyMatch(pod -> !pod.finished())) {
                running.add(uid);
            }
        }
        return running;
    }

    private void change(ObjectKey key, CachedObject deployment, Map<String, CachedObject> owned,
            Rollout.Change change) {
        ReplicaSetView before = change.replicaSet();
        CachedObject replicaSet = before == null ? null : owned.get(before.uid());
        if (before == null || replicaSet == null) {
            throw new IllegalStateException("change of a ReplicaSet that is not owned: " + change);
        }
        ObjectNode tree = replicaSet.tree();
        tree.withObject("spec").put("replicas", change.replicas()).put("minReadySeconds", change.minReadySeconds());
        ObjectNode annotations = tree.withObject("metadata").putObject("annotations");
        change.annotations().forEach(annotations::put);
        writes.wrote(key, replicaSets, context.client().update(path(replicaSet.meta().key(), false), tree));
        if (change.replicas() != before.replicas()) {
            recorder.record(Event.normal(deployment.reference(), "ScalingReplicaSet",
                    "Scaled " + (change.replicas() > before.replicas() ? "up" : "down") + " replica set "
                            + before.name() + " from " + before.replicas() + " to " + change.replicas()));
        }
    }

    /**
     * Creates the ReplicaSet for the current template. Returns false if it was not created, as when its name is taken.
     */
    private boolean create(ObjectKey key, CachedObject deployment, ObjectNode tree, Rollout.Decision decision,
            Rollout.Change creation, Instant now) {
        ObjectNode status = decision.status();
        Integer collisions = status.has("collisionCount") ? status.path("collisionCount").asInt(0) : null;
        ObjectNode replicaSet = replicaSet(deployment, tree, creation,
                PodTemplates.hash(tree.path("spec").path("template"), collisions));
        String name = replicaSet.path("metadata").path("name").asString("");
        boolean deadline = DeploymentView.of(tree).progressDeadlineSeconds() != null;
        try {
            writes.wrote(key, replicaSets,
                    context.client().create(ApiPath.of(Resources.REPLICA_SETS).in(key.namespace()), replicaSet));
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.ALREADY_EXISTS) {
                nameTaken(key, deployment, tree, name);
                return false;
            }
            if (ApiErrors.isNamespaceTerminating(e)) {
                return false; // the namespace is terminating, so no event is needed
            }
            String message = "Failed to create new replica set \"" + name + "\": " + e.getMessage();
            recorder.record(Event.warning(deployment.reference(), "ReplicaSetCreateError", message));
            if (deadline) {
                RolloutStatus.failedToCreate(status, message, now);
                report(key, tree, decision);
            }
            throw e;
        }
        if (creation.replicas() > 0) {
            recorder.record(Event.normal(deployment.reference(), "ScalingReplicaSet",
                    "Scaled up replica set " + name + " from 0 to " + creation.replicas()));
        }
        if (deadline) {
            RolloutStatus.createdReplicaSet(status, name, now);
        }
        return true;
    }

    /**
     * Handles AlreadyExists: either the cache has not seen the desired ReplicaSet yet, or there is a hash collision.
     */
    private void nameTaken(ObjectKey key, CachedObject deployment, ObjectNode tree, String name) {
        ObjectNode there = context.client().get(path(new ObjectKey(key.namespace(), name), false));
        for (JsonNode owner : there.path("metadata").path("ownerReferences")) {
            if (owner.path("uid").asString("").equals(deployment.meta().uid())
                    && PodTemplates.equal(there.path("spec").path("template"), tree.path("spec").path("template"))) {
                return;
            }
        }
        ObjectNode status = tree.withObject("status");
        status.put("collisionCount", status.path("collisionCount").asInt(0) + 1);
        writes.wrote(key, deployments, context.client().update(path(key).sub("status"), tree));
    }

    private static ObjectNode replicaSet(CachedObject deployment, ObjectNode tree, Rollout.Change creation,
            String hash) {
        JsonNode spec = tree.path("spec");
        ObjectNode replicaSet = JsonNodes.FACTORY.objectNode().put("apiVersion", "apps/v1").put("kind",
                "ReplicaSet");
        String deploymentName = deployment.meta().name();
        int room = NAME_CHARS_MAX - 1 - hash.length();
        ObjectNode metadata = replicaSet.putObject("metadata");
        metadata.put("name", (deploymentName.length() > room ? deploymentName.substring(0, room) : deploymentName)
                + "-" + hash);
        ObjectNode template = (ObjectNode) spec.path("template").deepCopy();
        ObjectNode labels = template.withObject("metadata").withObject("labels").put(PodTemplates.HASH_LABEL, hash);
        metadata.set("labels", labels.deepCopy());
        ObjectNode annotations = metadata.putObject("annotations");
        creation.annotations().forEach(annotations::put);
        metadata.putArray("ownerReferences").add(Ownership.controller(deployment.reference()));
        ObjectNode replicaSetSpec = replicaSet.putObject("spec").put("replicas", creation.replicas());
        if (creation.minReadySeconds() > 0) {
            replicaSetSpec.put("minReadySeconds", creation.minReadySeconds());
        }
        ObjectNode selector = (ObjectNode) spec.path("selector").deepCopy();
        selector.withObject("matchLabels").put(PodTemplates.HASH_LABEL, hash);
        replicaSetSpec.set("selector", selector);
        replicaSetSpec.set("template", template);
        return replicaSet;
    }

    private void delete(ObjectKey key, ReplicaSetView old) {
        try {
            context.client().delete(path(new ObjectKey(key.namespace(), old.name()), false),
                    DeleteOptions.ofUid(old.uid()));
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }

    private void report(ObjectKey key, ObjectNode tree, Rollout.Decision decision) {
        JsonNode known = tree.path("metadata").path("annotations").path(Annotations.REVISION);
        String revision = decision.revision();
        boolean newRevision = revision != null && !revision.equals(known.asString(""));
        if (!context.features().isEnabled(Feature.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS)) {
            decision.status().remove("terminatingReplicas");
        }
        if (!newRevision && JsonValues.equal(tree.path("status"), decision.status())) {
            return;
        }
        if (newRevision) {
            tree.withObject("metadata").withObject("annotations").put(Annotations.REVISION, revision);
        }
        tree.set("status", decision.status());
        writes.wrote(key, deployments, context.client().update(path(key).sub("status"), tree));
    }

    private static ApiPath path(ObjectKey key) {
        return path(key, true);
    }

    private static ApiPath path(ObjectKey key, boolean deployment) {
        return ApiPath.of(deployment ? Resources.DEPLOYMENTS : Resources.REPLICA_SETS).in(key.namespace())
                .named(key.name());
    }
}
