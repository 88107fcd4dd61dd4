package io.myriad.scheduler.queue;

import java.util.EnumSet;
import java.util.Set;

import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.model.Pod;

/** A pod in the scheduling queue, with its attempt history. Owned by the queue that created it. */
public final class QueuedPod {
    /** The sub-queue that holds a pod. */
    enum Place {
        ACTIVE,
        BACKOFF,
        UNSCHEDULABLE,
        GATED,
        /** In no sub-queue: the pod is being scheduled or bound. */
        NOWHERE
    }

    private Pod pod;
    Place place = Place.NOWHERE;
    /** When the pod was last added to the queue. */
    long sinceMillis;
    /** When the pod's backoff expires. */
    long backoffExpiryMillis;
    /** The number of consecutive failures, each of which doubles the backoff. */
    int failures;
    /**
     * Whether the last attempt failed with an error rather than as unschedulable. Such a backoff is never cut short.
     */
    boolean failedByError;
    int slot = -1;
    final Set<Plugin> rejectedBy = EnumSet.noneOf(Plugin.class);
    private int attempts;
    private long firstAttemptMillis = -1;

    QueuedPod(Pod pod) {
        this.pod = pod;
    }

    /** Returns the last observed state of the pod. */
    public Pod pod() {
        return pod;
    }

    /** Returns the pod's scheduler name. */
    public String profile() {
        return pod.pending() == null ? "" : pod.pending().schedulerName();
    }

    void replace(Pod newer) {
        pod = newer;
    }

    void attempt(long nowMillis) {
        attempts++;
        if (firstAttemptMillis < 0) {
            firstAttemptMillis = nowMillis;
        }
    }

    /** Returns the number of scheduling attempts, including the current one. */
    public int attempts() {
        return attempts;
    }

    /** Returns the time of the first scheduling attempt. */
    public long firstAttemptMillis() {
        return firstAttemptMillis;
    }
}
