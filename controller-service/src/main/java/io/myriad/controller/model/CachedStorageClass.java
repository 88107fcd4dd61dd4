package io.myriad.controller.model;

import io.myriad.model.storage.StorageClass;

/** An informer's entry for a StorageClass: the whole object and its parsed fields. */
public record CachedStorageClass(CachedObject object, StorageClass fields) {
    public String name() {
        return object.meta().name();
    }
}
