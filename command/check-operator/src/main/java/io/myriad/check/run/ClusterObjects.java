package io.myriad.check.run;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Snapshot;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Await;

/** Reads what has changed in the cluster since the installation, and reverts it. */
final class ClusterObjects {
    /** Controllers and nodes derive these from other objects. They count only if the operator writes them. */
    private static final Set<String> DERIVED = Set.of("endpoints", "endpointslices.discovery.k8s.io",
            "persistentvolumes",
            "volumeattachments.storage.k8s.io", "ipaddresses.networking.k8s.io");
    /** These belong to the nodes or expire by themselves, and are never deleted. */
    private static final Set<String> PERMANENT = Set.of("nodes", "csinodes.storage.k8s.io", "events",
            "events.events.k8s.io");
    private static final Set<String> WORKLOAD_GROUPS = Set.of("apps/v1", "batch/v1");
    /** Their own controllers remove their finalizers, after they have deleted the contents. */
    private static final Set<String> CONTAINERS = Set.of("namespaces",
            "customresourcedefinitions.apiextensions.k8s.io");
    private static final Selection RELATED = Selection.labels("!" + UnrelatedObjects.LABEL);

    private final ApiClient client;
    private final Traffic traffic;
    private final Map<ObjectKey, Stored> baseline = new HashMap<>();
    private final Map<String, String> storageVersions = new HashMap<>();
    private Map<String, GroupVersionResource> resources = Map.of();

    private record Stored(ObjectKey key, ApiPath path, ApiObject object) {}

    ClusterObjects(ApiClient client, Traffic traffic) {
        this.client = client;
        this.traffic = traffic;
    }

    static ObjectKey keyOf(ApiPath path) {
        return new ObjectKey(path.resource().group(), path.resource().resource(), path.namespace(), path.name());
    }

    /** Returns the path of an object that has been read. */
    ApiPath pathOf(ObjectKey key) {
        return ApiPath.of(Objects.requireNonNull(resources.get(key.groupResource()))).in(key.namespace())
                .named(key.name());
    }

    /** Takes the present objects as those that each run begins with. */
    void takeBaseline() {
        discover();
        traffic.writtenResources.clear();
        baseline.clear();
        resources.keySet().stream().filter(resource -> !resource.startsWith("events")).flatMap(this::list)
                .forEach(stored -> baseline.put(stored.key, stored));
    }

    /** Custom resources are read in their storage version, which needs no conversion webhook. */
    private void discover() {
        storageVersions.clear();
        for (ApiObject definition : client.list(ApiPath.of(Resources.CUSTOM_RESOURCE_DEFINITIONS), Selection.ALL, 0, "")
                .items()) {
            definition.tree().path("spec").path("versions").valueStream()
                    .filter(version -> version.path("served").asBoolean(false))
                    .max(Comparator.comparing(version -> version.path("storage").asBoolean(false)))
                    .ifPresent(version -> storageVersions.put(definition.name(), version.path("name").asString("")));
        }
        resources = new Discovery(client, System::nanoTime).known().preferred().stream()
                .filter(resource -> resource.verbs().contains("watch")).map(Discovery.ApiResource::name)
                .collect(Collectors.toMap(GroupVersionResource::groupResource,
                        name -> new GroupVersionResource(name.group(),
                                storageVersions.getOrDefault(name.groupResource(), name.version()), name.resource())));
    }

    /** Returns the version that discovery prefers for each resource. */
    Map<String, String> preferredVersions() {
        return new Discovery(client, System::nanoTime).known().preferred().stream().map(Discovery.ApiResource::name)
                .collect(Collectors.toMap(GroupVersionResource::groupResource, GroupVersionResource::version,
                        (first, _) -> first));
    }

    /** Returns the message of the latest Event of type Warning about a pod. */
    Optional<String> lastWarning(ObjectNode pod) {
        ApiObject object = ApiObject.of(pod);
        return client.list(ApiPath.of(Resources.EVENTS).in(object.namespace()),
                Selection.fields("type=Warning,involvedObject.uid=" + object.uid()), 0, "").items().stream()
                .map(ApiObject::tree).max(Comparator.comparing(event -> event.path("lastTimestamp").stringValue("")))
                .map(event -> event.path("message").stringValue(""));
    }

    private Stream<Stored> list(String resource) {
        GroupVersionResource name = resources.get(resource);
        if (name == null) {
            return Stream.empty();
        }
        try {
            return client.list(ApiPath.of(name), RELATED, 0, "").items().stream().map(object -> {
                ApiPath path = ApiPath.of(name).in(object.namespace()).named(object.name());
                if (resource.equals("secrets")) {
                    traffic.secrets.add(object.tree());
                }
                return new Stored(keyOf(path), path, object);
            });
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                return Stream.empty(); // Its definition has been deleted.
            }
            throw e;
        }
    }

    /** Returns the new objects, and those of the baseline that are among the given ones. */
    private List<Stored> changed(Set<ObjectKey> written) {
        if (traffic.writtenResources.contains(Resources.CUSTOM_RESOURCE_DEFINITIONS.groupResource())) {
            discover();
        }
        Set<String> writtenResources = written.stream().map(ObjectKey::groupResource).collect(Collectors.toSet());
        return List.copyOf(traffic.writtenResources).stream()
                .filter(resource -> !PERMANENT.contains(resource) || writtenResources.contains(resource))
                .flatMap(this::list)
                .filter(stored -> written.contains(stored.key)
                        || (!baseline.containsKey(stored.key) && !stored.key.namespace().equals("kube-node-lease")))
                .toList();
    }

    /**
     * Returns the objects that make up the operator's state.
     *
     * @param written the samples, and the objects that the operator has written
     * @param locks the objects of its leader election
     */
    List<Snapshot.Item> managed(Set<ObjectKey> written, Set<ApiPath> locks) {
        return changed(written).stream()
                .filter(stored -> !locks.contains(stored.path) && !stored.key.resource().equals("leases")
                        && (written.contains(stored.key) || !DERIVED.contains(stored.key.groupResource()))
                        && !isReplica(stored))
                .map(stored -> new Snapshot.Item(stored.key, stored.object.copy(),
                        storageVersions.containsKey(stored.key.groupResource()), baseline.containsKey(stored.key)))
                .toList();
    }

    /** Whether a workload's controller has made the object from a template. */
    private static boolean isReplica(Stored stored) {
        return Set.of("pods", "replicasets", "controllerrevisions", "jobs").contains(stored.key.resource())
                && stored.object.tree().path("metadata").path("ownerReferences").valueStream()
                        .anyMatch(owner -> WORKLOAD_GROUPS.contains(owner.path("apiVersion").stringValue("")));
    }

    List<ObjectNode> newPods() {
        return list("pods").filter(stored -> !baseline.containsKey(stored.key)).map(stored -> stored.object.tree())
                .toList();
    }

    /** Deletes the new objects, and restores the written ones of the baseline. The operator must not be running. */
    void revert(Set<ObjectKey> written) {
        Await.until("the objects of the previous run are not deleted", () -> {
            List<Stored> surplus = changed(Set.of());
            surplus.forEach(this::forceDelete);
            // A deleted namespace has to be restored before its objects.
            return surplus.isEmpty()
                    && written.stream().sorted(Comparator.comparing(ObjectKey::namespace)).map(baseline::get)
                            .filter(Objects::nonNull).allMatch(this::restore);
        });

    }

    private void forceDelete(Stored stored) {
        try {
            client.delete(stored.path, DeleteOptions.DEFAULT.withPropagation("Background").withGracePeriodSeconds(0));
            if (!stored.object.finalizers().isEmpty() && !CONTAINERS.contains(stored.key.groupResource())) {
                ObjectNode patch = JsonNodes.FACTORY.objectNode();
                patch.putObject("metadata").putNull("finalizers");
                client.patch(stored.path, PatchType.MERGE, patch);
            }
        } catch (StatusException e) {
            // It is gone, or a webhook that is about to be deleted has failed. The next pass shows which.
        }
    }

    /** Returns false if the object has changed in the meantime, or is a terminating namespace. */
    private boolean restore(Stored original) {
        ObjectNode current = client.find(original.path);
        if (current != null && original.key.groupResource().equals("namespaces")
                && current.path("metadata").has("deletionTimestamp")) {
            return false;
        }
        ObjectNode object = original.object.copy();
        ObjectNode metadata = object.withObjectProperty("metadata");
        metadata.remove(List.of("uid", "resourceVersion"));
        try {
            if (current == null) {
                client.create(original.path.named(""), object);
            } else {
                metadata.put("resourceVersion", ApiObject.of(current).resourceVersion());
                client.update(original.path, object);
            }
            return true;
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.CONFLICT) {
                return false;
            }
            throw new UserError(
                    "the operator has changed " + original.key + ", which cannot be restored for the next run: "
                            + e.status().message() + "; remove the object from the manifests",
                    e);
        }
    }
}
