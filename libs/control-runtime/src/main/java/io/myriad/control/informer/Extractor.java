package io.myriad.control.informer;

import org.jspecify.annotations.Nullable;

import io.myriad.control.client.ApiObject;

/**
 * Converts an object to what an informer keeps of it, usually a small record; client-go calls this a transform. Must
 * copy what it keeps. Handlers are not called for an update that leaves the kept value equal.
 */
@FunctionalInterface
public interface Extractor<T> {
    /** What to keep, or null to keep nothing. */
    @Nullable
    T extract(ApiObject object);
}
