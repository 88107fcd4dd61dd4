package io.myriad.controller.model;

import org.jspecify.annotations.Nullable;

import io.myriad.api.volume.VolumeOffer;
import io.myriad.control.informer.ObjectKey;

/**
 * The cached fields of a PersistentVolume.
 *
 * @param object the whole object
 * @param offer the properties by which it is matched to claims
 */
public record Volume(CachedObject object, VolumeOffer offer) {
    public ObjectMeta meta() {
        return object.meta();
    }

    public String name() {
        return offer.name();
    }

    /** Returns its phase, such as {@code Available}. */
    public String phase() {
        return offer.phase();
    }

    /** Returns the claim that it is bound or pre-bound to, or null. */
    public @Nullable ObjectKey claim() {
        return offer.isClaimed() ? new ObjectKey(offer.claimNamespace(), offer.claimName()) : null;
    }
}
