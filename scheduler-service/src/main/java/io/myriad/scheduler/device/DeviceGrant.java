package io.myriad.scheduler.device;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The update to a claim before its pod is bound: the reservation for the pod, and the allocation.
 *
 * @param extended the extended resource claim to create first, or null
 * @param allocation the new {@code status.allocation}, or null if the claim is already allocated
 */
public record DeviceGrant(DeviceClaim claim, @Nullable ExtendedClaim extended, @Nullable ObjectNode allocation) {
    DeviceGrant(DeviceClaim claim, @Nullable ObjectNode allocation) {
        this(claim, null, allocation);
    }

    /** Returns a copy for a newer version of the claim. */
    public DeviceGrant with(DeviceClaim now) {
        return new DeviceGrant(now, extended, allocation);
    }
}
