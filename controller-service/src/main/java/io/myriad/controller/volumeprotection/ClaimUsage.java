package io.myriad.controller.volumeprotection;

import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.ClaimUse;
import io.myriad.controller.model.Pod;

/** Determines whether a pod uses a claim. */
final class ClaimUsage {
    private ClaimUsage() {}

    /** Whether a pod blocks the claim's deletion. Any scheduled pod does, even a finished one. */
    static boolean keeps(Pod pod, CachedClaim claim) {
        return !pod.nodeName().isEmpty() && refers(pod, claim, !isShutDown(pod));
    }

    /** Whether a pod uses the claim for the Unused condition. An unscheduled pod does, a finished one does not. */
    static boolean uses(Pod pod, CachedClaim claim) {
        return !pod.finished() && !isShutDown(pod) && refers(pod, claim, true);
    }

    /**
     * Whether the kubelet has shut down a terminating pod. Its ephemeral claims may then be deleted, which the pod's
     * own deletion may be waiting for.
     */
    static boolean isShutDown(Pod pod) {
        return pod.meta().terminating() && pod.gracePeriodSeconds() == 0;
    }

    private static boolean refers(Pod pod, CachedClaim claim, boolean ephemeral) {
        for (ClaimUse use : pod.claims()) {
            if (use.claim().equals(claim.meta().name()) && pod.meta().namespace().equals(claim.meta().namespace())
                    && (!use.ephemeral() || ephemeral && claim.isOf(pod))) {
                return true;
            }
        }
        return false;
    }
}
