package io.myriad.controller.pods;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.events.ObjectReference;
import io.myriad.controller.model.CachedObject;

/** Builds controller references and adoption patches. */
public final class Ownership {
    private Ownership() {}

    /** Returns a controller reference to {@code owner}. */
    public static ObjectNode controller(ObjectReference owner) {
        return JsonNodes.FACTORY.objectNode().put("apiVersion", owner.apiVersion()).put("kind", owner.kind())
                .put("name", owner.name()).put("uid", owner.uid()).put("controller", true)
                .put("blockOwnerDeletion", true);
    }

    /** Returns the strategic merge patch that makes {@code owner} the controller of the object with this UID. */
    public static ObjectNode adoption(ObjectReference owner, String uid) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", uid).putArray("ownerReferences").add(controller(owner));
        return patch;
    }

    /**
     * Checks with the API server that the workload still exists and is not terminating. Otherwise an adopted object
     * would be garbage-collected.
     */
    public static boolean mayAdopt(ApiClient client, GroupVersionResource resource, CachedObject workload) {
        JsonNode fresh = client.get(ApiPath.of(resource).in(workload.meta().namespace()).named(workload.meta().name()))
                .path("metadata");
        return fresh.path("uid").asString("").equals(workload.meta().uid()) && !fresh.has("deletionTimestamp");
    }
}
