package io.myriad.controller.model;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.control.events.ObjectReference;

/**
 * A cached API object of any kind: its metadata, and the rest as bytes that are decoded on demand. Two are equal if
 * they are the same version of the same object.
 */
public final class CachedObject {
    private final ObjectMeta meta;
    private final LabelSelector selector;
    private final ApiObject source;

    CachedObject(ObjectMeta meta, LabelSelector selector, ApiObject source) {
        this.meta = meta;
        this.selector = selector;
        this.source = source.snapshot();
    }

    public ObjectMeta meta() {
        return meta;
    }

    /** Returns its {@code spec.selector}, which selects nothing if it is missing or invalid. */
    public LabelSelector selector() {
        return selector;
    }

    public List<String> finalizers() {
        return source.finalizers();
    }

    /** Returns a mutable copy of the whole object. */
    public ObjectNode tree() {
        return source.copy();
    }

    /** Returns a view for reading single fields without decoding the object. */
    public ObjectView view(ObjectType type) {
        return source.bytes().view(type);
    }

    /** Returns a reference to this object for events. */
    public ObjectReference reference() {
        return ObjectReference.of(source.apiVersion(), source.kind(), meta.namespace(), meta.name(), meta.uid(),
                meta.resourceVersion());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CachedObject workload && meta.sameVersion(workload.meta);
    }

    @Override
    public int hashCode() {
        return meta.uid().hashCode();
    }

    @Override
    public String toString() {
        return source.toString();
    }
}
