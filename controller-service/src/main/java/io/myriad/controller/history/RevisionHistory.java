package io.myriad.controller.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.ControllerRefClaims;
import io.myriad.controller.pods.Ownership;

/** Manages the ControllerRevisions of the workloads of one kind. */
public final class RevisionHistory {
    /** The cached result for one generation of a workload and one version of its ControllerRevisions. */
    private record Known(long generation, List<CachedObject> objects, Revisions revisions) {}

    private final GroupVersionResource resource;
    private final String hashLabel;
    private final ApiClient client;
    private final Informer<CachedObject> informer;
    private final ConsistencyStore<ObjectKey> writes;
    private final Map<ObjectKey, Known> known = new ConcurrentHashMap<>();

    /**
     * @param resource the workloads' resource
     * @param kind the workloads' kind
     * @param hashLabel the label for the template hash
     * @param writes records this controller's writes
     * @param changed called with the key of a workload whose revisions have changed
     */
    public RevisionHistory(GroupVersionResource resource, String kind, String hashLabel, ControllerContext context,
            ConsistencyStore<ObjectKey> writes, Consumer<ObjectKey> changed) {
        this.resource = resource;
        this.hashLabel = hashLabel;
        this.client = context.client();
        this.informer = context.informers().controllerRevisions();
        this.writes = writes;
        informer.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, CachedObject now, boolean initial) {
                wake(now);
            }

            @Override
            public void updated(ObjectKey key, CachedObject before, CachedObject now) {
                wake(now);
            }

            @Override
            public void deleted(ObjectKey key, CachedObject last) {
                wake(last);
            }

            private void wake(CachedObject revision) {
                OwnerReference owner = revision.meta().controller();
                if (owner != null && owner.kind().equals(kind)) {
                    changed.accept(new ObjectKey(revision.meta().namespace(), owner.name()));
                }
            }
        });
    }

    /**
     * Returns a workload's revisions, of which the newest has its current template. Adopts orphaned revisions, and
     * creates or renumbers the current one if needed.
     *
     * @param tree the workload
     * @param collisions its {@code collisionCount}, or null
     * @return null after a write; sync again once the cache has observed it
     */
    public @Nullable Revisions of(CachedObject workload, ObjectNode tree, @Nullable Integer collisions) {
        ObjectKey key = workload.meta().key();
        List<CachedObject> objects = claim(workload);
        Known before = known.get(key);
        if (before != null && before.generation == workload.meta().generation() && before.objects.equals(objects)) {
            return before.revisions;
        }
        Revisions revisions = Revisions.of(objects, tree.path("spec").path("template"));
        Revision found = revisions.found();
        if (found == null) {
            create(workload, tree, revisions.next(), collisions);
            return null;
        }
        if (found != revisions.all().getLast()) {
            ObjectNode renumbered = found.object().tree().put("revision", revisions.next());
            writes.wrote(key, informer, client.update(path(key).named(found.name()), renumbered));
            return null;
        }
        known.put(key, new Known(workload.meta().generation(), objects, revisions));
        return revisions;
    }

    private List<CachedObject> claim(CachedObject workload) {
        ObjectKey key = workload.meta().key();
        List<CachedObject> candidates = new ArrayList<>(
                informer.byIndex(ClusterInformers.WORKLOADS_BY_CONTROLLER, workload.meta().uid()));
        candidates.addAll(informer.selectedBy(ClusterInformers.ORPHANS, key.namespace(), workload.selector()));
        ControllerRefClaims<CachedObject> claims = ControllerRefClaims.of(workload, candidates, CachedObject::meta);
        if (!claims.adoptable().isEmpty() && Ownership.mayAdopt(client, resource, workload)) {
            for (CachedObject orphan : claims.adoptable()) {
                ApiErrors.ignoreNotFound(() -> {
                    writes.wrote(key, informer, client.patch(path(key).named(orphan.meta().name()),
                            PatchType.STRATEGIC, Ownership.adoption(workload.reference(), orphan.meta().uid())));
                    claims.owned().add(orphan);
                });
            }
        }
        return claims.owned();
    }

    private void create(CachedObject workload, ObjectNode tree, long number, @Nullable Integer collisions) {
        ObjectKey key = workload.meta().key();
        JsonNode template = tree.path("spec").path("template");
        ObjectNode data = RevisionData.of(template);
        String hash = RevisionData.hash(data, collisions);
        String name = RevisionData.name(key.name(), hash);
        ObjectNode revision = JsonNodes.FACTORY.objectNode().put("apiVersion", "apps/v1").put("kind",
                "ControllerRevision");
        ObjectNode metadata = revision.putObject("metadata").put("name", name);
        ObjectNode labels = metadata.putObject("labels");
        template.path("metadata").path("labels").properties()
                .forEach(label -> labels.set(label.getKey(), label.getValue()));
        labels.put(hashLabel, hash);
        JsonNode annotations = tree.path("metadata").path("annotations");
        if (!annotations.isEmpty()) {
            metadata.set("annotations", annotations);
        }
        metadata.putArray("ownerReferences").add(Ownership.controller(workload.reference()));
        revision.set("data", data);
        revision.put("revision", number);
        try {
            writes.wrote(key, informer, client.create(path(key), revision));
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.ALREADY_EXISTS) {
                throw e;
            }
            if (!JsonValues.equal(client.get(path(key).named(name)).path("data"), data)) {
                countCollision(key, tree, collisions);
            }
            // Otherwise it belongs to a deleted workload of the same name, or is ours and not in the cache yet.
        }
    }

    /** Increments {@code collisionCount} after a name collision with another template, which changes the hash. */
    private void countCollision(ObjectKey key, ObjectNode tree, @Nullable Integer collisions) {
        ObjectNode counted = tree.deepCopy();
        counted.withObject("status").put("collisionCount", collisions == null ? 1 : collisions + 1);
        client.update(ApiPath.of(resource).in(key.namespace()).named(key.name()).sub("status"), counted);
    }

    /** Deletes the given revisions. */
    public void delete(List<Revision> revisions) {
        for (Revision one : revisions) {
            ApiErrors.ignoreNotFound(() -> client.delete(path(one.object().meta().key()).named(one.name()),
                    DeleteOptions.ofUid(one.object().meta().uid())));
        }
    }

    /** Drops the cached state of a deleted workload. */
    public void forget(ObjectKey key) {
        known.remove(key);
    }

    private static ApiPath path(ObjectKey key) {
        return ApiPath.of(Resources.CONTROLLER_REVISIONS).in(key.namespace());
    }
}
