package io.myriad.model.storage;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * The fields of a PersistentVolumeClaim that controllers and scheduler depend on.
 *
 * @param controllerUid the UID of its controlling owner, or empty
 * @param storageClassName empty for explicitly no class, null if unset
 * @param volumeName the volume that it is bound to or asks for, or empty
 * @param phase such as {@code Bound}
 * @param terminating whether it is being deleted
 * @param readWriteOncePod whether only one pod may use it
 * @param selectedNode the node for which its volume is being provisioned, or empty
 * @param requested the requested size
 * @param capacity the actual size, 0 before it is bound
 * @param attributesClasses the VolumeAttributesClasses that it refers to
 * @param pendingSpec what it requires of a volume; null once binding is complete, to save memory
 */
public record PersistentVolumeClaim(String controllerUid, @Nullable String storageClassName, String volumeName,
        String phase, boolean terminating, boolean readWriteOncePod, String selectedNode, Quantity requested,
        Quantity capacity, List<String> attributesClasses, @Nullable ClaimSpec pendingSpec) {
    /** The annotation that tells provisioners which node the scheduler has chosen. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    private static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    public static PersistentVolumeClaim of(JsonNode claim) {
        JsonNode metadata = claim.path("metadata");
        JsonNode annotations = metadata.path("annotations");
        JsonNode spec = claim.path("spec");
        JsonNode status = claim.path("status");
        String controller = "";
        for (JsonNode owner : metadata.path("ownerReferences")) {
            controller = owner.path("controller").asBoolean(false) ? owner.path("uid").asString("") : controller;
        }
        String className = StorageClassName.of(claim);
        String volume = spec.path("volumeName").asString("");
        String requestedText = spec.path("resources").path("requests").path("storage").asString("0");
        String capacityText = status.path("capacity").path("storage").asString("0");
        Quantity requested = Quantity.parse(requestedText);
        // A cluster may have a claim for each pod, so equal values are shared.
        return new PersistentVolumeClaim(controller, className == null ? null : className.intern(), volume,
                status.path("phase").asString("").intern(), metadata.has("deletionTimestamp"),
                spec.path("accessModes").valueStream().anyMatch(mode -> mode.asString("").equals("ReadWriteOncePod")),
                annotations.path(SELECTED_NODE).asString("").intern(), requested,
                capacityText.equals(requestedText) ? requested : Quantity.parse(capacityText),
                attributesClasses(spec, status),
                !volume.isEmpty() && annotations.has(BIND_COMPLETED) ? null : ClaimSpec.of(claim));
    }

    private static List<String> attributesClasses(JsonNode spec, JsonNode status) {
        return List.of(Stream
                .of(spec.path("volumeAttributesClassName"), status.path("currentVolumeAttributesClassName"),
                        status.path("modifyVolumeStatus").path("targetVolumeAttributesClassName"))
                .map(name -> name.asString("").intern()).filter(name -> !name.isEmpty()).distinct()
                .toArray(String[]::new));
    }

    /** The name of its StorageClass, or empty. */
    public String className() {
        return Objects.requireNonNullElse(storageClassName, "");
    }

    /** Whether the binder has marked it as bound to its volume. */
    public boolean isBindingComplete() {
        return pendingSpec == null;
    }

    /** Whether its volume no longer exists. */
    public boolean isLost() { return phase.equals("Lost"); }

    /** Whether it is bound and requests more than its capacity. */
    public boolean needsExpansion() {
        return phase.equals("Bound") && requested.compareTo(capacity) > 0;
    }
}
