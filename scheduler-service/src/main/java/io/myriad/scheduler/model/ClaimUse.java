package io.myriad.scheduler.model;

/**
 * A PersistentVolumeClaim that a pod mounts.
 *
 * @param name the claim's name in the pod's namespace
 * @param ephemeral whether it belongs to a generic ephemeral volume
 */
public record ClaimUse(String name, boolean ephemeral) {}
