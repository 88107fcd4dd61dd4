package io.myriad.importer.copy;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.model.simulation.Imported;

/**
 * Marks the claims whose volume can be attached to only one node at a time. Simulated kubelets read only the claim, and
 * enforce that for those of the simulated provisioner.
 */
record ExclusiveVolumes(CopiedObjects objects, Notes notes) {
    private static final Set<String> SHARED_MODES = Set.of("ReadWriteMany", "ReadOnlyMany");
    private static final List<String> BLOCK_SOURCES = List.of("awsElasticBlockStore", "azureDisk", "cinder", "fc",
            "gcePersistentDisk", "iscsi", "photonPersistentDisk", "portworxVolume", "rbd", "vsphereVolume");
    private static final Pattern FILE_SYSTEM_DRIVER = Pattern
            .compile("nfs|efs|smb|file|cephfs|fsx|lustre|gluster|juicefs|fuse|s3|blob|manila|hostpath");

    /** Call it before placeholders are added: nothing is known of their volumes. */
    void mark() {
        boolean hasDrivers = objects.kinds().contains(Key.CSI_DRIVER);
        objects.forEachTree(Key.CLAIM, (key, claim) -> {
            Key volume = new Key(Key.VOLUME, "", claim.path("spec").path("volumeName").asString(""));
            if (objects.has(volume) && isExclusive(objects.tree(volume), hasDrivers)) {
                Adaptations.annotations(claim).put(Adaptations.CLAIM_PROVISIONER, Adaptations.PROVISIONER);
                objects.put(claim);
                notes.changed("claims of attachable volumes are used on one node at a time", key);
            }
        });
    }

    private boolean isExclusive(JsonNode volume, boolean hasDrivers) {
        JsonNode spec = volume.path("spec");
        if (volume.path("metadata").path("labels").has(Imported.PLACEHOLDER_LABEL)
                || spec.path("accessModes").valueStream().anyMatch(mode -> SHARED_MODES.contains(mode.asString("")))) {
            return false;
        }
        if (!spec.has("csi")) {
            return BLOCK_SOURCES.stream().anyMatch(spec::has);
        }
        Key driver = new Key(Key.CSI_DRIVER, "", spec.path("csi").path("driver").asString(""));
        if (objects.has(driver)) {
            return objects.tree(driver).path("spec").path("attachRequired").asBoolean(true);
        }
        return hasDrivers || !FILE_SYSTEM_DRIVER.matcher(driver.name()).find();
    }
}
