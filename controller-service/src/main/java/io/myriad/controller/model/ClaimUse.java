package io.myriad.controller.model;

/**
 * A PersistentVolumeClaim that a pod's volume uses.
 *
 * @param claim the claim's name in the pod's namespace
 * @param ephemeral whether it belongs to a generic ephemeral volume, and so must be owned by the pod
 */
public record ClaimUse(String claim, boolean ephemeral) {}
