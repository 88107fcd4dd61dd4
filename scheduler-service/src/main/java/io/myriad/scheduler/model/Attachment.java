package io.myriad.scheduler.model;

import tools.jackson.databind.JsonNode;

/**
 * The cached fields of a VolumeAttachment.
 *
 * @param volume the name of the PersistentVolume, or empty
 */
public record Attachment(String node, String driver, String volume) {
    public static Attachment read(JsonNode attachment) {
        JsonNode spec = attachment.path("spec");
        return new Attachment(spec.path("nodeName").asString(""), spec.path("attacher").asString(""),
                spec.path("source").path("persistentVolumeName").asString(""));
    }
}
