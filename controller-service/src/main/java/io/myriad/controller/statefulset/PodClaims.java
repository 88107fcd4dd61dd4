package io.myriad.controller.statefulset;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Pod;

/**
 * Manages the PersistentVolumeClaims of one StatefulSet's pods: looks them up, creates them, and sets their owner
 * references according to the retention policy.
 */
final class PodClaims implements StatefulSetPlan.ClaimStates {
    /** The dependencies shared by all StatefulSets. */
    record Access(ApiClient client, Informer<CachedClaim> informer, EventRecorder recorder) {}

    private final Access access;
    private final ObjectReference owner;
    private final StatefulSetView set;
    private final JsonNode selectorLabels;

    PodClaims(Access access, ObjectReference owner, StatefulSetView set, JsonNode selectorLabels) {
        this.access = access;
        this.owner = owner;
        this.set = set;
        this.selectorLabels = selectorLabels;
    }

    @Override
    public boolean isStale(int ordinal) {
        return existing(ordinal).stream()
                .anyMatch(claim -> set.retention().isStale(claim.meta().owners(), set.podName(ordinal)));
    }

    @Override
    public boolean fit(Pod pod) {
        return existing(set.ordinal(pod)).stream().allMatch(claim -> fits(claim, pod));
    }

    private boolean fits(CachedObject claim, Pod pod) {
        return set.retention().fits(claim.meta().owners(), owner, pod, !set.wants(set.ordinal(pod)));
    }

    private List<CachedObject> existing(int ordinal) {
        List<CachedObject> existing = new ArrayList<>(set.claimTemplates().size());
        for (JsonNode template : set.claimTemplates()) {
            CachedObject claim = find(set.claimName(template, ordinal));
            if (claim != null) {
                existing.add(claim);
            }
        }
        return existing;
    }

    private @Nullable CachedObject find(String name) {
        CachedClaim claim = access.informer.get(owner.namespace(), name);
        return claim == null ? null : claim.object();
    }

    /** Creates a pod's missing claims. Fails if one is terminating, since the pod must wait for a new claim. */
    CompletableFuture<Void> create(int ordinal) {
        List<CompletableFuture<?>> created = new ArrayList<>(set.claimTemplates().size());
        for (JsonNode template : set.claimTemplates()) {
            String name = set.claimName(template, ordinal);
            CachedObject claim = find(name);
            if (claim == null) {
                created.add(access.client.createAsync(path(), claim(template, name))
                        .handle((made, error) -> created(name, set.podName(ordinal), error)));
            } else if (claim.meta().terminating()) {
                created.add(CompletableFuture.failedFuture(new StatusException(
                        Status.of(StatusReason.CONFLICT, "pvc " + name + " is being deleted"))));
            }
        }
        return CompletableFuture.allOf(created.toArray(CompletableFuture[]::new));
    }

    private @Nullable Void created(String claim, String pod, @Nullable Throwable error) {
        if (error == null) {
            access.recorder.record(Event.normal(owner, "SuccessfulCreate",
                    "Create Claim " + claim + " Pod " + pod + " in StatefulSet " + set.name() + " success"));
            return null;
        }
        Throwable cause = error.getCause() == null ? error : error.getCause();
        if (cause instanceof StatusException refused && refused.status().reason() == StatusReason.ALREADY_EXISTS) {
            return null; // it exists, but is not in the cache yet
        }
        access.recorder.record(Event.warning(owner, "FailedCreate", "Create Claim " + claim + " for Pod " + pod
                + " in StatefulSet " + set.name() + " failed error: " + cause.getMessage()));
        throw cause instanceof StatusException refused
                ? new StatusException(Status.of(refused.status().reason(),
                        "failed to create PVC " + claim + ": " + refused.getMessage()))
                : new IllegalStateException(cause);
    }

    private ObjectNode claim(JsonNode template, String name) {
        ObjectNode claim = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind",
                "PersistentVolumeClaim");
        ObjectNode metadata = claim.putObject("metadata").put("name", name);
        ObjectNode labels = metadata.putObject("labels");
        for (JsonNode source : List.of(template.path("metadata").path("labels"), selectorLabels)) {
            source.properties().forEach(label -> labels.set(label.getKey(), label.getValue()));
        }
        JsonNode annotations = template.path("metadata").path("annotations");
        if (!annotations.isEmpty()) {
            metadata.set("annotations", annotations);
        }
        putOwners(metadata, set.retention().owners(owner));
        claim.set("spec", template.path("spec"));
        return claim;
    }

    /** Updates the owner references of a pod's claims to match the retention policy. */
    void updateOwners(Pod pod) {
        for (CachedObject claim : existing(set.ordinal(pod))) {
            if (set.retention().hasUnexpectedController(claim.meta().owners(), owner, pod)) {
                access.recorder.record(Event.warning(owner, "ConflictingController", "PersistentVolumeClaim "
                        + claim.meta().name() + " has a conflicting OwnerReference that acts as a manging controller,"
                        + " the retention policy is ignored for this claim"));
            }
            if (!fits(claim, pod)) {
                ObjectNode tree = claim.tree();
                putOwners(tree.withObject("metadata"), set.retention().owners(claim.meta().owners(), owner, pod,
                        !set.wants(set.ordinal(pod))));
                access.client.update(path().named(claim.meta().name()), tree);
            }
        }
    }

    private static void putOwners(ObjectNode metadata, List<OwnerReference> owners) {
        ArrayNode references = metadata.putArray("ownerReferences");
        for (OwnerReference one : owners) {
            references.addObject().put("apiVersion", one.apiVersion()).put("kind", one.kind()).put("name", one.name())
                    .put("uid", one.uid()).put("controller", one.controller())
                    .put("blockOwnerDeletion", one.blockOwnerDeletion());
        }
    }

    private ApiPath path() {
        return ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(owner.namespace());
    }
}
