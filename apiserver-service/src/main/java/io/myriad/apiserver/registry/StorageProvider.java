package io.myriad.apiserver.registry;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.Resource;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.StoredKind;

/** Provides the storage of resources. Versions and groups that share objects share their storage. */
public interface StorageProvider {
    /**
     * The storage of a resource.
     *
     * @param storage the object storage
     * @param storedKind the storage version
     * @param encoding the storage encoding
     */
    record Stored(ObjectStorage storage, GroupVersionKind storedKind, StoredKind.Encoding encoding) {}

    /** Returns the storage of a built-in resource, or null for one whose objects are not stored, such as a review. */
    @Nullable
    Stored builtin(Resource resource, Strategy strategy);
}
