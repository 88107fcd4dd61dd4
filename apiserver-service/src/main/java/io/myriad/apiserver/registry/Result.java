package io.myriad.apiserver.registry;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.schema.ObjectType;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;

/** The result of an operation, before it is encoded. */
public sealed interface Result {
    /** Returns the HTTP status code of the response. */
    int code();

    /** A stored object. */
    record Stored(int code, ServedResource resource, CachedObject object) implements Result {}

    /**
     * A decoded object, with {@code apiVersion} and {@code kind}.
     *
     * @param kind its kind
     * @param type its type, or null if it can only be encoded as JSON
     * @param resource the resource whose table columns apply, or null
     */
    record Tree(int code, GroupVersionKind kind, @Nullable ObjectType type, ObjectNode object,
            @Nullable ServedResource resource) implements Result {
        /** Returns a result for an object that was not persisted, as in a dry run. */
        static Tree of(int code, ServedResource resource, ObjectNode object) {
            return new Tree(code, resource.kind(), resource.custom() ? null : resource.type(), object, resource);
        }
    }

    /** A success Status; {@code details} identifies the affected object. */
    record Success(int code, Status.@Nullable Details details) implements Result {}

    /** A list of stored objects. */
    record Listing(ServedResource resource, ObjectStorage.ListResult list) implements Result {
        @Override
        public int code() {
            return 200;
        }
    }
}
