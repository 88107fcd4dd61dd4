package io.myriad.scheduler.model;

import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.volume.StorageClassName;
import io.myriad.api.volume.VolumeWish;

/**
 * The cached fields of a PersistentVolumeClaim.
 *
 * @param owner the UID of the owning pod, or empty
 * @param className the name of its StorageClass, or empty
 * @param volume the name of its volume, or empty
 * @param lost whether its phase is Lost
 * @param terminating whether it is being deleted
 * @param exclusive whether its access mode is ReadWriteOncePod
 * @param selectedNode the node for which its volume is being provisioned, or empty
 * @param wish its requirements on a volume; null once binding is complete
 */
public record VolumeClaim(String owner, String className, String volume, boolean lost, boolean terminating,
        boolean exclusive, String selectedNode, @Nullable VolumeWish wish) {
    /** The annotation that tells provisioners which node a volume is for. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    private static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    public static VolumeClaim read(JsonNode claim) {
        JsonNode metadata = claim.path("metadata");
        JsonNode annotations = metadata.path("annotations");
        String owner = "";
        for (JsonNode one : metadata.path("ownerReferences")) {
            owner = one.path("controller").asBoolean(false) ? one.path("uid").asString("") : owner;
        }
        String volume = claim.path("spec").path("volumeName").asString("");
        boolean bound = !volume.isEmpty() && annotations.has(BIND_COMPLETED);
        return new VolumeClaim(owner, Objects.requireNonNullElse(StorageClassName.of(claim), ""), volume,
                claim.path("status").path("phase").asString("").equals("Lost"), metadata.has("deletionTimestamp"),
                claim.path("spec").path("accessModes").valueStream()
                        .anyMatch(mode -> mode.asString("").equals("ReadWriteOncePod")),
                annotations.path(SELECTED_NODE).asString(""), bound ? null : VolumeWish.of(claim));
    }

    public boolean bound() {
        return wish == null;
    }
}
