package io.myriad.controller.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.informer.ObjectKey;

/**
 * The cached fields of an object's metadata.
 *
 * @param namespace the namespace, or empty
 * @param created the creation timestamp
 * @param deleted the deletion timestamp, or null
 * @param owners the owner references
 */
public record ObjectMeta(String namespace, String name, String uid, String resourceVersion, long generation,
        Instant created, @Nullable Instant deleted, Map<String, String> labels, List<OwnerReference> owners) {
    public ObjectKey key() {
        return new ObjectKey(namespace, name);
    }

    /** Whether the object has a deletion timestamp. */
    public boolean terminating() {
        return deleted != null;
    }

    /** Returns the controller reference, or null. */
    public @Nullable OwnerReference controller() {
        for (OwnerReference owner : owners) {
            if (owner.controller()) {
                return owner;
            }
        }
        return null;
    }

    /** Returns the UID in the controller reference, or empty. */
    public String controllerUid() {
        OwnerReference controller = controller();
        return controller == null ? "" : controller.uid();
    }

    /** Whether both have the same UID and resource version. */
    boolean sameVersion(ObjectMeta other) {
        return uid.equals(other.uid) && resourceVersion.equals(other.resourceVersion);
    }
}
