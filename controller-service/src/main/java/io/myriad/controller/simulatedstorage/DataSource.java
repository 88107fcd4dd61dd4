package io.myriad.controller.simulatedstorage;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedVolume;

/** The data source from which a claim's volume is populated. */
record DataSource(String group, String kind, String name) {
    static final String SNAPSHOT_GROUP = "snapshot.storage.k8s.io";

    /** Returns a claim's data source, or null if it has none. */
    static @Nullable DataSource of(JsonNode claim) {
        JsonNode spec = claim.path("spec");
        JsonNode source = spec.path(spec.hasNonNull("dataSourceRef") ? "dataSourceRef" : "dataSource");
        return source.isObject()
                ? new DataSource(source.path("apiGroup").asString(""), source.path("kind").asString(""),
                        source.path("name").asString(""))
                : null;
    }

    boolean isClaim() { return group.isEmpty() && kind.equals("PersistentVolumeClaim"); }

    boolean isSnapshot() { return group.equals(SNAPSHOT_GROUP) && kind.equals("VolumeSnapshot"); }

    /**
     * Returns why a claim cannot be cloned from the source claim, or empty if it can.
     *
     * @param volume the source's volume, or null
     */
    static String cloneProblem(CachedClaim clone, @Nullable CachedClaim source, @Nullable CachedVolume volume) {
        if (source == null) {
            return "the source claim does not exist";
        }
        if (source.meta().terminating()) {
            return "the source claim is being deleted";
        }
        if (!source.fields().phase().equals("Bound") || volume == null) {
            return "the source claim is not bound";
        }
        if (!volume.object().tree().path("spec").path("csi").path("driver").asString("")
                .equals(SimulatedProvisioner.NAME)) {
            return "the source volume does not belong to the driver " + SimulatedProvisioner.NAME;
        }
        if (!mode(source).equals(mode(clone))) {
            return "the source claim has the volume mode " + mode(source) + ", not " + mode(clone);
        }
        return clone.fields().requested().compareTo(source.fields().requested()) < 0
                ? "the requested size " + clone.fields().requested() + " is less than that of the source claim, "
                        + source.fields().requested()
                : "";
    }

    private static String mode(CachedClaim claim) {
        return claim.object().tree().path("spec").path("volumeMode").asString("Filesystem");
    }
}
