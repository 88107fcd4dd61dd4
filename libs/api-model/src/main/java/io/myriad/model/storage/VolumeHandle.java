package io.myriad.model.storage;

/**
 * Identifies a CSI volume.
 *
 * @param handle the volume handle within the driver
 */
public record VolumeHandle(String driver, String handle) {}
