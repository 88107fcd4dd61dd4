package io.myriad.importer.copy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.model.simulation.Imported;

/**
 * Makes the controllers recognize the imported pods as up to date. Many dumps lack ReplicaSets or ControllerRevisions,
 * and a ControllerRevision has the template as an older release serialized it. Either would start a rollout.
 */
final class WorkloadRevisions {
    private static final String REVISION = "ControllerRevision.apps";
    private static final String REVISION_HASH = "controller-revision-hash";
    private static final String TEMPLATE_HASH = "pod-template-hash";
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");

    private final CopiedObjects objects;
    private final Notes notes;
    private final Map<String, List<ObjectBytes>> podsByOwner;
    private final Map<String, List<ObjectBytes>> revisionsByOwner;

    WorkloadRevisions(CopiedObjects objects, Notes notes) {
        this.objects = objects;
        this.notes = notes;
        this.podsByOwner = byOwner(objects.ofKind(Key.POD).values());
        this.revisionsByOwner = byOwner(objects.ofKind(REVISION).values());
    }

    /** Groups objects by the UIDs of their owners. The groups, and the objects in each, are ordered newest first. */
    private static Map<String, List<ObjectBytes>> byOwner(Collection<ObjectBytes> all) {
        Map<String, List<ObjectBytes>> owned = new LinkedHashMap<>();
        all.stream().map(object -> Map.entry(-object.creationSeconds(), object)).sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue).forEachOrdered(object -> object.ownerReferences(
                        owner -> owned.computeIfAbsent(owner.uid(), first -> new ArrayList<>()).add(object)));
        return owned;
    }

    void complete() {
        objects.forEachTree(Key.STATEFUL_SET, this::completeRevision);
        objects.forEachTree(Key.DAEMON_SET, this::completeRevision);
        Set<String> withReplicaSet = new HashSet<>(byOwner(objects.ofKind(Key.REPLICA_SET).values()).keySet());
        podsByOwner.forEach((uid, pods) -> pods.getFirst().ownerReferences(owner -> {
            if (owner.uid().equals(uid) && owner.kind().equals("ReplicaSet")) {
                completeReplicaSet(owner, pods, withReplicaSet);
            }
        }));
    }

    private void completeRevision(Key key, ObjectNode workload) {
        String uid = workload.path("metadata").path("uid").asString("");
        long generation = workload.path("metadata").path("generation").asLong(0);
        if (workload.path("status").path("observedGeneration").asLong(generation) < generation) {
            return; // The source was about to roll out a new template.
        }
        revisionsByOwner.getOrDefault(uid, List.of()).stream()
                .map(revision -> objects.tree(new Key(REVISION, revision.namespace(), revision.name())))
                .max(Comparator.comparingLong(revision -> revision.path("revision").asLong(0)))
                .or(() -> newRevision(key, workload, podsByOwner.getOrDefault(uid, List.of()))).ifPresent(revision -> {
                    revision.putObject("data").putObject("spec").set("template",
                            workload.path("spec").path("template").deepCopy().asObject().put("$patch", "replace"));
                    objects.put(revision);
                });
    }

    /** The label of a StatefulSet's pods is the name of their revision; that of a DaemonSet's is only its hash. */
    private Optional<ObjectNode> newRevision(Key owner, ObjectNode workload, List<ObjectBytes> pods) {
        String hash = workload.path("status").path("updateRevision")
                .asString(pods.isEmpty() ? "" : label(pods.getFirst(), REVISION_HASH));
        boolean daemon = owner.kind().equals(Key.DAEMON_SET);
        Key key = new Key(REVISION, owner.namespace(), daemon ? owner.name() + "-" + hash : hash);
        if (hash.isEmpty() || !key.isValid()) {
            return Optional.empty();
        }
        ObjectNode revision = dependent(key, workload).put("revision", 1);
        if (daemon) {
            Adaptations.labels(revision).put(REVISION_HASH, hash);
        }
        return Optional.of(revision);
    }

    private void completeReplicaSet(ObjectBytes.OwnerReference reference, List<ObjectBytes> pods,
            Set<String> withReplicaSet) {
        String hash = label(pods.getFirst(), TEMPLATE_HASH);
        Key key = new Key(Key.REPLICA_SET, pods.getFirst().namespace(), reference.name());
        if (objects.has(key) || !key.isValid() || !key.name().endsWith("-" + hash)) {
            return;
        }
        Key owner = new Key(Key.DEPLOYMENT, key.namespace(),
                key.name().substring(0, key.name().length() - hash.length() - 1));
        if (!objects.has(owner)) {
            return;
        }
        ObjectNode deployment = objects.tree(owner);
        ObjectNode replicaSet = dependent(key, deployment);
        replicaSet.withObjectProperty("metadata").put("uid", reference.uid());
        Adaptations.labels(replicaSet).put(TEMPLATE_HASH, hash);
        ObjectNode spec = deployment.withObjectProperty("spec").retain("selector", "template", "minReadySeconds")
                .put("replicas", pods.stream().filter(WorkloadRevisions::isActive).count());
        spec.withObjectProperty("selector").withObjectProperty("matchLabels").put(TEMPLATE_HASH, hash);
        Adaptations.labels(spec.withObjectProperty("template")).put(TEMPLATE_HASH, hash);
        if (!withReplicaSet.add(deployment.path("metadata").path("uid").asString(""))) {
            // Only the ReplicaSet with the newest pod may have exactly the Deployment's template.
            Adaptations.annotations(spec.withObjectProperty("template")).put(Imported.PLACEHOLDER_LABEL, hash);
        }
        objects.put(replicaSet.set("spec", spec));
    }

    private static boolean isActive(ObjectBytes pod) {
        String phase = pod.view(POD).at("status").at("phase").text();
        return !pod.isBeingDeleted() && !phase.equals("Succeeded") && !phase.equals("Failed");
    }

    private ObjectNode dependent(Key key, ObjectNode owner) {
        ObjectNode dependent = objects.placeholder(key);
        owner.path("spec").path("template").path("metadata").path("labels")
                .forEachEntry(Adaptations.labels(dependent)::set);
        dependent.withObjectProperty("metadata").putArray("ownerReferences").addObject().put("apiVersion", "apps/v1")
                .put("kind", owner.path("kind").asString(""))
                .put("name", owner.path("metadata").path("name").asString(""))
                .put("uid", owner.path("metadata").path("uid").asString("")).put("controller", true)
                .put("blockOwnerDeletion", true);
        notes.changed("missing " + key.shortKind() + "s were rebuilt from their owners", key);
        return dependent;
    }

    private static String label(ObjectBytes pod, String name) {
        return pod.view(POD).at("metadata").at("labels").at(name).text();
    }
}
