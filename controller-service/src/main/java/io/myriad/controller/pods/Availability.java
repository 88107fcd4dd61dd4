package io.myriad.controller.pods;

import java.time.Instant;
import java.util.Collection;

import io.myriad.controller.model.Pod;

/** Computes when ready pods become available. */
public final class Availability {
    private Availability() {}

    /** Returns the milliseconds until the next ready pod becomes available, or 0 if no pod is waiting for that. */
    public static long nextMillis(Collection<Pod> pods, int minReadySeconds, Instant now) {
        long next = 0;
        for (Pod pod : pods) {
            Instant since = pod.readySince();
            if (since != null && !pod.available(minReadySeconds, now)) {
                long wait = Math.max(1, since.plusSeconds(minReadySeconds).toEpochMilli() - now.toEpochMilli());
                next = next == 0 ? wait : Math.min(next, wait);
            }
        }
        return next;
    }
}
