package io.myriad.controller.model;

import io.myriad.model.storage.PersistentVolumeClaim;

/** An informer's entry for a PersistentVolumeClaim: the whole object, for updates, and its parsed fields. */
public record CachedClaim(CachedObject object, PersistentVolumeClaim fields) {
    public ObjectMeta meta() {
        return object.meta();
    }

    /** Whether it was created for an ephemeral volume of this pod. */
    public boolean isOf(Pod pod) {
        return fields.controllerUid().equals(pod.meta().uid());
    }
}
