package io.myriad.scheduler.model;

/**
 * Identifies a CSI volume.
 *
 * @param handle the volume handle within the driver
 */
public record VolumeHandle(String driver, String handle) {}
