package io.myriad.scheduler.model;

import org.jspecify.annotations.Nullable;

/**
 * A ResourceClaim that a pod uses.
 *
 * @param name the name of the entry in the pod's spec
 * @param claim the claim's name in the pod's namespace; empty if none is needed, null if not yet generated
 * @param generated whether the claim is generated from a template
 */
public record DeviceUse(String name, @Nullable String claim, boolean generated) {}
