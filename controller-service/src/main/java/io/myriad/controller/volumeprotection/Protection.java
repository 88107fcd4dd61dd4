package io.myriad.controller.volumeprotection;

import java.util.function.BooleanSupplier;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.model.CachedObject;

/**
 * A finalizer that protects objects of a kind from deletion while they are in use. Admission adds it to new objects;
 * this class adds it to older ones.
 */
record Protection(ApiClient client, GroupVersionResource resource, String finalizer) {
    /** Whether the finalizer may need a change: a live object lacks it, or a terminating object has it. */
    boolean concerns(CachedObject object) {
        return object.meta().terminating() == object.finalizers().contains(finalizer);
    }

    /** Adds the finalizer to a live object, or removes it from a terminating object that is not in use. */
    void settle(CachedObject object, BooleanSupplier inUse) {
        if (!concerns(object) || object.meta().terminating() && inUse.getAsBoolean()) {
            return;
        }
        ObjectNode tree = object.tree();
        ArrayNode finalizers = tree.withObject("metadata").withArray("finalizers");
        if (object.meta().terminating()) {
            for (int i = finalizers.size() - 1; i >= 0; i--) {
                if (finalizers.get(i).asString("").equals(finalizer)) {
                    finalizers.remove(i);
                }
            }
        } else {
            finalizers.add(finalizer);
        }
        ApiErrors.ignoreNotFound(() -> client.update(
                ApiPath.of(resource).in(object.meta().namespace()).named(object.meta().name()), tree));
    }
}
