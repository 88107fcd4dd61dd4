package io.myriad.controller.volumeattachment;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.controller.model.CachedVolume;

/**
 * A CSI volume that a node needs.
 *
 * @param volume the name of the PersistentVolume
 * @param driver its CSI driver
 * @param handle its volume handle
 * @param exclusive whether it can be attached to only one node at a time
 */
record AttachedVolume(String volume, String driver, String handle, boolean exclusive) {
    private static final Pattern ATTACHMENT = Pattern.compile("csi-[0-9a-f]{64}");

    /** Returns null if the volume is not a CSI volume. */
    static @Nullable AttachedVolume of(@Nullable CachedVolume volume) {
        if (volume == null) {
            return null;
        }
        JsonNode csi = volume.object().tree().path("spec").path("csi");
        Set<String> modes = volume.fields().accessModes();
        boolean shared = modes.isEmpty() || modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
        return csi.isMissingNode()
                ? null
                : new AttachedVolume(volume.name(), csi.path("driver").asString(""),
                        csi.path("volumeHandle").asString(""), !shared);
    }

    /**
     * Whether a VolumeAttachment's name has the format that this controller generates. Others are left to their
     * creators.
     */
    static boolean hasAttachment(String name) {
        return ATTACHMENT.matcher(name).matches();
    }

    /** Returns the unique volume name that kubelets use. */
    String uniqueName() {
        return "kubernetes.io/csi/" + driver + "^" + handle;
    }

    /** Returns the name of its VolumeAttachment for a node, which the kubelet looks up. */
    String attachmentTo(String node) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest((handle + driver + node).getBytes(StandardCharsets.UTF_8));
            return "csi-" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK supports SHA-256
        }
    }
}
