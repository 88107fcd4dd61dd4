package io.myriad.scheduler.loop;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.core.VolumeRequirements;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.model.Pod;

/** Writes scheduling decisions to the API server. No method blocks. */
public interface PodWriter {
    /** Returns how many more bindings may be in flight. */
    int availableBindings();

    /**
     * Binds volumes to the pod's claims, and triggers provisioning for its node. A failure is reported as
     * {@link Input.Bound}; success is observed through the claims.
     */
    void bindVolumes(Pod pod, VolumeRequirements.Bindings volumes);

    /**
     * Writes the allocations and the pod's reservation to its ResourceClaims. Responds with {@link Input.Reserved}, or
     * with a failed {@link Input.Bound}.
     */
    void reserve(Pod pod, List<DeviceGrant> grants);

    /** Removes the pod from a ResourceClaim's {@code reservedFor}. */
    void unreserve(Pod pod, DeviceClaim claim);

    /** Deallocates a ResourceClaim that is not in use. */
    void deallocate(DeviceClaim claim);

    /** Binds a pod to its node. Responds with {@link Input.Bound}. */
    void bind(Pod pod);

    /**
     * Updates an unscheduled pod's {@code PodScheduled} condition and nominated node. A newer update replaces a pending
     * one.
     *
     * @param condition the condition, or null to leave it unchanged
     * @param nominatedNode the nominated node; empty to clear it, null to leave it unchanged
     */
    void updateStatus(Pod pod, Pod.@Nullable Condition condition, @Nullable String nominatedNode);

    /** Records an event about a pod. */
    void event(Pod pod, boolean warning, String reason, String action, String note);

    /** Preempts a victim for a higher-priority pod. */
    void preempt(Pod victim, Pod preemptor);
}
