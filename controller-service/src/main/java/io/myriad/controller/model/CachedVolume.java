package io.myriad.controller.model;

import org.jspecify.annotations.Nullable;

import io.myriad.control.informer.ObjectKey;
import io.myriad.model.storage.PersistentVolume;

/** An informer's entry for a PersistentVolume: the whole object, for updates, and its parsed fields. */
public record CachedVolume(CachedObject object, PersistentVolume fields) {
    public ObjectMeta meta() {
        return object.meta();
    }

    public String name() {
        return fields.name();
    }

    /** The key of the claim that it is bound to or reserved for, or null. */
    public @Nullable ObjectKey claim() {
        return fields.isClaimed() ? new ObjectKey(fields.claimNamespace(), fields.claimName()) : null;
    }
}
