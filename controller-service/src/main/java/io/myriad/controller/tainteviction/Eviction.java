package io.myriad.controller.tainteviction;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.controller.model.Pod;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;

/** Computes when a pod must be evicted for the NoExecute taints of its node. */
final class Eviction {
    private Eviction() {}

    /**
     * Returns when to delete the pod, or null if it may stay indefinitely. A time in the past means now.
     *
     * <p>Toleration seconds count from when the taint was added, or from the pod's creation if that was later. Both are
     * stored in the API, so a new leader computes the same time. (Upstream counts from when its process noticed the
     * taint.)
     *
     * @param noticed the fallback for taints without {@code timeAdded}
     */
    static @Nullable Instant deadline(Pod pod, List<Taint> taints, Instant noticed) {
        Instant earliest = null;
        for (Taint taint : taints) {
            if (taint.effect() != Taint.Effect.NO_EXECUTE) {
                continue;
            }
            Instant from = taint.timeAdded() == null ? noticed : taint.timeAdded();
            if (from.isBefore(pod.meta().created())) {
                from = pod.meta().created();
            }
            Toleration toleration = first(pod.tolerations(), taint);
            if (toleration != null && toleration.seconds() == Toleration.FOREVER) {
                continue;
            }
            Instant deadline = toleration == null ? Instant.EPOCH : from.plusSeconds(toleration.seconds());
            earliest = earliest == null || deadline.isBefore(earliest) ? deadline : earliest;
        }
        return earliest;
    }

    /** Returns the first matching toleration. As upstream, later ones are ignored. */
    private static @Nullable Toleration first(List<Toleration> tolerations, Taint taint) {
        for (Toleration toleration : tolerations) {
            if (toleration.tolerates(taint)) {
                return toleration;
            }
        }
        return null;
    }
}
