package io.myriad.controller.model;

import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;

/** Creates the informers' entries for volumes, claims and StorageClasses. Thread-safe. */
final class VolumeReader {
    private final MetaReader metadata;

    VolumeReader(MetaReader metadata) {
        this.metadata = metadata;
    }

    CachedClaim claim(ApiObject object) {
        return new CachedClaim(cached(object), PersistentVolumeClaim.of(object.tree()));
    }

    CachedVolume volume(ApiObject object) {
        return new CachedVolume(cached(object), PersistentVolume.of(object.tree()));
    }

    CachedStorageClass storageClass(ApiObject object) {
        return new CachedStorageClass(cached(object), StorageClass.of(object.tree()));
    }

    private CachedObject cached(ApiObject object) {
        return new CachedObject(metadata.read(object), LabelSelector.nothing(), object);
    }
}
