package io.myriad.controller.job;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.wait.Backoff;
import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;

/**
 * The exponential backoff before a Job replaces failed pods. A successful pod resets it.
 *
 * @param failures the number of failures since the last success
 * @param last the time of the last failure, or null
 */
record PodBackoff(int failures, @Nullable Instant last) {
    static final PodBackoff NONE = new PodBackoff(0, null);
    static final long MAX_MILLIS = 600_000;
    private static final Backoff BACKOFF = new Backoff(10_000, MAX_MILLIS);

    /** Returns the backoff updated with newly finished pods. */
    PodBackoff after(List<Pod> succeeded, List<Pod> failed) {
        Instant success = succeeded.stream().map(PodBackoff::ended).max(Instant::compareTo).orElse(null);
        List<Instant> times = failed.stream().map(PodBackoff::ended)
                .filter(time -> success == null || time.isAfter(success)).toList();
        if (times.isEmpty()) {
            return success == null ? this : NONE;
        }
        return new PodBackoff((success == null ? failures : 0) + times.size(),
                times.stream().max(Instant::compareTo).orElseThrow());
    }

    /** Returns the milliseconds until pods may be created, or 0 if they may be now. */
    long remainingMillis(Instant now) {
        if (failures == 0 || last == null) {
            return 0;
        }
        return Math.max(0, Duration.between(now, last).toMillis() + BACKOFF.delayMillis(failures - 1));
    }

    /** Returns the backoff of an index, given its last failed pod. */
    static PodBackoff ofIndex(Pod last) {
        JobPod counted = last.job();
        return counted == null
                ? NONE
                : new PodBackoff(counted.failures() + counted.ignoredFailures() + 1, ended(last));
    }

    static Instant ended(Pod pod) {
        JobPod counted = pod.job();
        return counted == null || counted.ending() == null ? pod.meta().created() : counted.ending().time();
    }
}
