package io.myriad.controller.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Quantity;

/**
 * The cached fields of a PersistentVolumeClaim.
 *
 * @param object the whole object
 * @param className its storage class name; empty for explicitly none, null if unset
 * @param volumeName the volume that it is bound or pre-bound to, or empty
 * @param phase its phase, such as {@code Bound}
 * @param requested its requested size
 * @param capacity its actual size, or 0 before it is bound
 * @param attributesClasses the VolumeAttributesClasses that it references
 */
public record VolumeClaim(CachedObject object, @Nullable String className, String volumeName, String phase,
        Quantity requested, Quantity capacity, List<String> attributesClasses) {
    public ObjectMeta meta() {
        return object.meta();
    }

    /** Whether it is bound and requests more than its capacity, so that its volume needs expansion. */
    public boolean grows() {
        return phase.equals("Bound") && requested.compareTo(capacity) > 0;
    }

    /** Whether the pod controls this claim, as it does for a generic ephemeral volume. */
    public boolean isOf(Pod pod) {
        return meta().controllerUid().equals(pod.meta().uid());
    }
}
