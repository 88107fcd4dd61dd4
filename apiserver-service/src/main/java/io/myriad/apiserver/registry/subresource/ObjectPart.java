package io.myriad.apiserver.registry.subresource;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.ObjectType;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.WriteRequest;

/** A part of objects that clients read and write by itself, at a subresource. */
public interface ObjectPart {
    /** The kind that clients send. */
    GroupVersionKind kind();

    ObjectType type();

    Result get(String namespace, String name, String resourceVersion);

    Result update(ObjectNode sent, WriteRequest request);

    /** @param force whether an apply takes fields over from other managers */
    Result patch(PatchType type, byte[] patch, boolean force, WriteRequest request);
}
