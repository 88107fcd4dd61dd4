package io.myriad.controller.volumeattachment;

import tools.jackson.databind.JsonNode;

/**
 * The cached fields of a VolumeAttachment.
 *
 * @param volume the name of the PersistentVolume
 * @param attached whether the driver has attached it
 * @param error the driver's attach error, or empty
 * @param terminating whether it is being detached
 */
record Attachment(String name, String node, String volume, boolean attached, String error,
        boolean terminating) {
    static Attachment read(JsonNode attachment) {
        JsonNode spec = attachment.path("spec");
        return new Attachment(attachment.path("metadata").path("name").asString(""), spec.path("nodeName").asString(""),
                spec.path("source").path("persistentVolumeName").asString(""),
                attachment.path("status").path("attached").asBoolean(false),
                attachment.path("status").path("attachError").path("message").asString(""),
                attachment.path("metadata").has("deletionTimestamp"));
    }
}
