package io.myriad.apiserver.registry.subresource;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.ObjectType;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.WriteRequest;

/** A subresource through which clients read and write a part of an object. */
public interface ObjectPart {
    /** Returns the kind of the subresource's objects. */
    GroupVersionKind kind();

    ObjectType type();

    Result get(String namespace, String name, String resourceVersion);

    Result update(ObjectNode sent, WriteRequest request);

    /** @param force whether an apply takes ownership of conflicting fields */
    Result patch(PatchType type, byte[] patch, boolean force, WriteRequest request);
}
