package io.myriad.control.informer;

import org.jspecify.annotations.Nullable;

import io.myriad.control.client.ApiObject;

/**
 * Converts an object to the value that an informer caches, usually a small record; client-go calls this a transform. It
 * must copy any data that it retains. Handlers are not called for an update that leaves the cached value equal.
 */
@FunctionalInterface
public interface Extractor<T> {
    /** Returns the value to cache, or null to omit the object from the cache. */
    @Nullable
    T extract(ApiObject object);
}
