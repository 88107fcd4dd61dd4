package io.myriad.scheduler.model;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * An inline disk volume of a type that two pods on one node cannot both mount.
 *
 * @param disk the disk's identity
 * @param readOnly whether other read-only mounts may share it
 */
public record DiskUse(String disk, boolean readOnly) {
    /** Whether the two mounts cannot be on the same node. */
    public boolean conflicts(DiskUse other) {
        return disk.equals(other.disk) && !(readOnly && other.readOnly);
    }

    static List<DiskUse> of(JsonNode spec) {
        List<DiskUse> uses = new ArrayList<>(0);
        for (JsonNode volume : spec.path("volumes")) {
            JsonNode gce = volume.path("gcePersistentDisk");
            JsonNode aws = volume.path("awsElasticBlockStore");
            JsonNode iscsi = volume.path("iscsi");
            JsonNode rbd = volume.path("rbd");
            if (gce.isObject()) {
                uses.add(use("gce/" + gce.path("pdName").asString(""), gce));
            }
            if (aws.isObject()) {
                uses.add(new DiskUse("aws/" + aws.path("volumeID").asString(""), false));
            }
            if (iscsi.isObject()) {
                uses.add(use("iscsi/" + iscsi.path("iqn").asString(""), iscsi));
            }
            for (JsonNode monitor : rbd.path("monitors")) {
                uses.add(use("rbd/" + monitor.asString("") + "/" + rbd.path("pool").asString("rbd") + "/"
                        + rbd.path("image").asString(""), rbd));
            }
        }
        return uses;
    }

    private static DiskUse use(String disk, JsonNode volume) {
        return new DiskUse(disk, volume.path("readOnly").asBoolean(false));
    }
}
