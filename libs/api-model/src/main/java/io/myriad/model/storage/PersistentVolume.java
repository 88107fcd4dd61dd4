package io.myriad.model.storage;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.value.Quantity;

/**
 * The fields of a PersistentVolume that binding and scheduling depend on.
 *
 * @param className the name of its StorageClass, or empty
 * @param claimNamespace the namespace of the claim that it is bound to or reserved for, or empty
 * @param claimName the name of that claim, or empty
 * @param claimUid the UID of that claim; empty while the volume is only reserved
 * @param phase such as {@code Available}
 * @param volumeMode {@code Filesystem} or {@code Block}
 * @param attributesClass its VolumeAttributesClass, or empty
 * @param terminating whether it is being deleted
 * @param nodeAffinity the nodes that can access it
 * @param zones its zone and region labels
 * @param handle null unless it is a CSI volume
 */
public record PersistentVolume(String name, String className, String claimNamespace, String claimName, String claimUid,
        String phase, Quantity capacity, Set<String> accessModes, String volumeMode, String attributesClass,
        boolean terminating, Map<String, String> labels, NodeRequirement nodeAffinity, List<ZoneLabel> zones,
        @Nullable VolumeHandle handle, String resourceVersion) {
    /** The order in which the binder prefers volumes: fewest access modes, then smallest capacity. */
    public static final Comparator<PersistentVolume> BEST_FIRST = Comparator
            .comparingInt((PersistentVolume volume) -> volume.accessModes().size())
            .thenComparing(PersistentVolume::capacity)
            .thenComparing(PersistentVolume::name);

    public static PersistentVolume of(JsonNode volume) {
        JsonNode metadata = volume.path("metadata");
        JsonNode spec = volume.path("spec");
        Map<String, String> labels = new HashMap<>();
        metadata.path("labels").forEachEntry((key, value) -> labels.put(key, value.asString("")));
        JsonNode claim = spec.path("claimRef");
        Set<String> accessModes = new HashSet<>();
        spec.path("accessModes").forEach(mode -> accessModes.add(mode.asString("")));
        JsonNode affinity = spec.path("nodeAffinity").path("required");
        JsonNode csi = spec.path("csi");
        return new PersistentVolume(metadata.path("name").asString(""),
                Objects.requireNonNullElse(StorageClassName.of(volume), ""), claim.path("namespace").asString(""),
                claim.path("name").asString(""), claim.path("uid").asString(""),
                volume.path("status").path("phase").asString(""),
                Quantity.parse(spec.path("capacity").path("storage").asString("0")), Set.copyOf(accessModes),
                spec.path("volumeMode").asString("Filesystem"), spec.path("volumeAttributesClassName").asString(""),
                metadata.has("deletionTimestamp"), Map.copyOf(labels),
                affinity.isMissingNode()
                        ? NodeRequirement.NONE
                        : NodeRequirement.of(LabelSelector.everything(), affinity),
                ZoneLabel.of(labels),
                csi.isObject()
                        ? new VolumeHandle(csi.path("driver").asString(""), csi.path("volumeHandle").asString(""))
                        : null,
                metadata.path("resourceVersion").asString(""));
    }

    /** A copy with other constraints on nodes. */
    public PersistentVolume withTopology(NodeRequirement newNodeAffinity, List<ZoneLabel> newZones) {
        return new PersistentVolume(name, className, claimNamespace, claimName, claimUid, phase, capacity, accessModes,
                volumeMode, attributesClass, terminating, labels, newNodeAffinity, newZones, handle, resourceVersion);
    }

    /** Whether the volume is bound or pre-bound to a claim. */
    public boolean isClaimed() {
        return !claimName.isEmpty();
    }

    /** Whether it is available and not reserved for a claim. */
    public boolean isFree() {
        return !isClaimed() && phase.equals("Available");
    }
}
