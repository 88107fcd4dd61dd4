package io.myriad.api.volume;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * The properties of a PersistentVolume that are matched against claims.
 *
 * @param className the name of its StorageClass, or empty
 * @param claimNamespace the namespace in its {@code claimRef}, or empty
 * @param claimName the name in its {@code claimRef}, or empty
 * @param claimUid the UID in its {@code claimRef}; empty while it is only pre-bound
 * @param phase its phase, such as {@code Available}
 * @param capacity its storage capacity
 * @param accessModes its access modes
 * @param volumeMode {@code Filesystem} or {@code Block}
 * @param attributesClass its VolumeAttributesClass, or empty
 * @param terminating whether it is being deleted
 * @param labels its labels
 */
public record VolumeOffer(String name, String className, String claimNamespace, String claimName, String claimUid,
        String phase, Quantity capacity, Set<String> accessModes, String volumeMode, String attributesClass,
        boolean terminating,
        Map<String, String> labels) {
    /** Orders volumes by best match: fewest access modes first, then smallest capacity. */
    public static final Comparator<VolumeOffer> BEST_FIRST = Comparator
            .comparingInt((VolumeOffer volume) -> volume.accessModes().size()).thenComparing(VolumeOffer::capacity)
            .thenComparing(VolumeOffer::name);

    public static VolumeOffer of(JsonNode volume) {
        JsonNode metadata = volume.path("metadata");
        JsonNode spec = volume.path("spec");
        Map<String, String> labels = new HashMap<>();
        metadata.path("labels").forEachEntry((key, value) -> labels.put(key, value.asString("")));
        JsonNode claim = spec.path("claimRef");
        Set<String> accessModes = new HashSet<>();
        spec.path("accessModes").forEach(mode -> accessModes.add(mode.asString("")));
        return new VolumeOffer(metadata.path("name").asString(""),
                Objects.requireNonNullElse(StorageClassName.of(volume), ""), claim.path("namespace").asString(""),
                claim.path("name").asString(""), claim.path("uid").asString(""),
                volume.path("status").path("phase").asString(""),
                Quantity.parse(spec.path("capacity").path("storage").asString("0")), Set.copyOf(accessModes),
                spec.path("volumeMode").asString("Filesystem"), spec.path("volumeAttributesClassName").asString(""),
                metadata.has("deletionTimestamp"), Map.copyOf(labels));
    }

    /** Whether the volume is bound or pre-bound to a claim. */
    public boolean isClaimed() {
        return !claimName.isEmpty();
    }

    /** Whether the volume is unclaimed and in the phase Available. */
    public boolean isFree() { return !isClaimed() && phase.equals("Available"); }
}
