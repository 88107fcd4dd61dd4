package io.myriad.apiserver.storage;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;

/**
 * Reads single objects for authentication, authorization and admission. Reads are served from the watch cache and may
 * be slightly stale unless stated otherwise. Thread-safe; may block.
 */
public interface ObjectLookup {
    /** Returns the decoded object from the watch cache, or null if it is absent. */
    @Nullable
    ObjectNode cached(GroupVersionResource resource, String namespace, String name);

    /** Returns the object from a consistent read, or null if it does not exist. */
    @Nullable
    ObjectNode current(GroupVersionResource resource, String namespace, String name);

    /**
     * Returns the cached objects in a namespace that match a field selector.
     *
     * @param namespace empty for all namespaces
     * @param field a selectable field of the kind, or empty to match every object
     * @param value the value to match
     */
    List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value);
}
