package io.myriad.model.storage;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.value.Quantity;

/**
 * A claim's identity and what it requires of a volume.
 *
 * @param className the name of its StorageClass, or empty
 * @param size the minimum capacity
 * @param volumeMode {@code Filesystem} or {@code Block}
 * @param attributesClass its VolumeAttributesClass, or empty
 * @param selector selects volumes by their labels
 */
public record ClaimSpec(String namespace, String name, String uid, String className, Quantity size,
        Set<String> accessModes,
        String volumeMode, String attributesClass, LabelSelector selector) {
    public static ClaimSpec of(JsonNode claim) {
        JsonNode metadata = claim.path("metadata");
        JsonNode spec = claim.path("spec");
        Set<String> accessModes = new HashSet<>();
        spec.path("accessModes").forEach(mode -> accessModes.add(mode.asString("")));
        return new ClaimSpec(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("uid").asString(""), Objects.requireNonNullElse(StorageClassName.of(claim), ""),
                Quantity.parse(spec.path("resources").path("requests").path("storage").asString("0")),
                Set.copyOf(accessModes), spec.path("volumeMode").asString("Filesystem"),
                spec.path("volumeAttributesClassName").asString(""),
                spec.has("selector") ? LabelSelector.of(spec.path("selector")) : LabelSelector.everything());
    }

    /** Whether the volume is bound or pre-bound to this claim. */
    public boolean owns(PersistentVolume volume) {
        return volume.isClaimed() && name.equals(volume.claimName()) && namespace.equals(volume.claimNamespace())
                && (volume.claimUid().isEmpty() || volume.claimUid().equals(uid));
    }

    /** Whether this claim can bind to the volume: one that is pre-bound to it, or an available one of its class. */
    public boolean accepts(PersistentVolume volume) {
        boolean eligible = owns(volume)
                || volume.isFree() && volume.className().equals(className) && selector.matches(volume.labels());
        return eligible && !volume.terminating() && volume.capacity().compareTo(size) >= 0
                && volume.volumeMode().equals(volumeMode) && volume.attributesClass().equals(attributesClass)
                && volume.accessModes().containsAll(accessModes);
    }

    /** Why the volume that the claim names does not satisfy it; empty if it does. */
    public String refusal(PersistentVolume volume) {
        if (volume.terminating()) {
            return "the volume is marked for deletion \"" + volume.name() + "\"";
        }
        if (volume.capacity().compareTo(size) < 0) {
            return "requested PV is too small";
        }
        if (!volume.className().equals(className)) {
            return "storageClassName does not match";
        }
        if (!volume.attributesClass().equals(attributesClass)) {
            return "volumeAttributesClassName does not match";
        }
        if (!volume.volumeMode().equals(volumeMode)) {
            return "incompatible volumeMode";
        }
        return volume.accessModes().containsAll(accessModes) ? "" : "incompatible accessMode";
    }
}
