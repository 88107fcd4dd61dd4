package io.myriad.apiserver.registry;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maintains {@code metadata.managedFields}. Called with objects in the served version, before admission and before
 * the strategy prepares them, as in kube-apiserver.
 */
public interface FieldOwnership {
    /**
     * Updates the managed fields for a create, update or patch that changed {@code live} into {@code object}.
     *
     * @param live the current object, or null on a create
     */
    void recordUpdate(ServedResource resource, @Nullable ObjectNode live, ObjectNode object, WriteRequest request);

    /**
     * Merges an applied configuration.
     *
     * @param live the current object, or null on a create
     * @param force whether to take ownership of conflicting fields
     * @throws io.myriad.api.StatusException 409 with one cause per conflicting field
     */
    ObjectNode apply(ServedResource resource, @Nullable ObjectNode live, ObjectNode configuration, boolean force,
            WriteRequest request);

    /** Restores the old managed fields timestamps if nothing else changed, so that a no-op update is not written. */
    void ignoreTimes(ServedResource resource, ObjectNode object, ObjectNode old);
}
