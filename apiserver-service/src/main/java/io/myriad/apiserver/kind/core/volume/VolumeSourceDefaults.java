package io.myriad.apiserver.kind.core.volume;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.apiserver.kind.strategy.Defaults;

/** The defaults of the volume sources that pods and PersistentVolumes have in common. */
public final class VolumeSourceDefaults {
    /** @param orEmpty whether an empty string is also defaulted; false for upstream's pointer fields */
    private record Default(String source, String field, JsonNode value, boolean orEmpty) {}

    private static final List<Default> TABLE = List.of(text("iscsi", "iscsiInterface", "default"),
            text("rbd", "pool", "rbd"), text("rbd", "user", "admin"), text("rbd", "keyring", "/etc/ceph/keyring"),
            text("scaleIO", "storageMode", "ThinProvisioned"), text("scaleIO", "fsType", "xfs"),
            optional("azureDisk", "cachingMode", StringNode.valueOf("ReadWrite")),
            optional("azureDisk", "kind", StringNode.valueOf("Shared")),
            optional("azureDisk", "fsType", StringNode.valueOf("ext4")),
            optional("azureDisk", "readOnly", BooleanNode.FALSE));

    private VolumeSourceDefaults() {}

    private static Default text(String source, String field, String value) {
        return new Default(source, field, StringNode.valueOf(value), true);
    }

    private static Default optional(String source, String field, JsonNode value) {
        return new Default(source, field, value, false);
    }

    /** Defaults the source of a pod's volume or of a PersistentVolume's spec. */
    public static void apply(ObjectNode volume) {
        for (Default row : TABLE) {
            if (volume.path(row.source) instanceof ObjectNode source && (Defaults.absent(source, row.field)
                    || row.orEmpty && source.path(row.field).stringValue("x").isEmpty())) {
                source.set(row.field, row.value);
            }
        }
    }
}
