package io.myriad.control.client;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * The options of a DELETE request.
 *
 * @param propagation {@code Background}, {@code Foreground}, {@code Orphan}, or null for the kind's default
 * @param gracePeriodSeconds the grace period, or null for the object's default
 * @param uid the UID precondition, or null
 * @param resourceVersion the resource version precondition, or null
 */
public record DeleteOptions(@Nullable String propagation, @Nullable Integer gracePeriodSeconds, @Nullable String uid,
        @Nullable String resourceVersion) {
    /** Uses the kind's defaults, without preconditions. */
    public static final DeleteOptions DEFAULT = new DeleteOptions(null, null, null, null);

    /** Returns options with a UID precondition, so that a recreated object of the same name is never deleted. */
    public static DeleteOptions ofUid(String uid) {
        return new DeleteOptions(null, null, uid, null);
    }

    public DeleteOptions withPropagation(String newPropagation) {
        return new DeleteOptions(newPropagation, gracePeriodSeconds, uid, resourceVersion);
    }

    public DeleteOptions withGracePeriodSeconds(int newGracePeriodSeconds) {
        return new DeleteOptions(propagation, newGracePeriodSeconds, uid, resourceVersion);
    }

    public DeleteOptions withResourceVersion(String newResourceVersion) {
        return new DeleteOptions(propagation, gracePeriodSeconds, uid, newResourceVersion);
    }

    ObjectNode body() {
        ObjectNode body = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "DeleteOptions");
        if (gracePeriodSeconds != null) {
            body.put("gracePeriodSeconds", gracePeriodSeconds);
        }
        if (propagation != null) {
            body.put("propagationPolicy", propagation);
        }
        if (uid != null || resourceVersion != null) {
            ObjectNode preconditions = body.putObject("preconditions");
            if (uid != null) {
                preconditions.put("uid", uid);
            }
            if (resourceVersion != null) {
                preconditions.put("resourceVersion", resourceVersion);
            }
        }
        return body;
    }
}
