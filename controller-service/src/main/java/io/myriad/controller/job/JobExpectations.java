package io.myriad.controller.job;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.control.informer.Informer;
import io.myriad.controller.model.Pod;

/** The expectations and backoff state of a Job between syncs. Used by one worker at a time. */
final class JobExpectations {
    /** The UIDs of deleted pods whose deletion the cache has not observed yet. */
    final Set<String> deleted = new HashSet<>();
    /** The UIDs of pods whose finalizer removal the cache has not observed yet. */
    final Set<String> released = new HashSet<>();
    /** Marks the last sync that may have deleted pods or removed finalizers. */
    Informer.@Nullable Write lastRound;
    PodBackoff backoff = PodBackoff.NONE;
    /** Whether the pods already counted by a previous leader have been determined. */
    boolean confirmed;

    /** Drops the expectations that the cache has fulfilled. Returns whether it has observed all deletions. */
    boolean catchUp(List<Pod> pods, Informer<Pod> informer) {
        if (lastRound != null && informer.hasSeen(lastRound)) {
            // A write that a later relist does not reflect was undone by a restore of the store.
            deleted.clear();
            released.clear();
        }
        Set<String> active = new HashSet<>();
        Set<String> tracked = new HashSet<>();
        for (Pod pod : pods) {
            if (pod.active()) {
                active.add(pod.meta().uid());
            }
            if (pod.tracked()) {
                tracked.add(pod.meta().uid());
            }
        }
        deleted.retainAll(active);
        released.retainAll(tracked);
        return deleted.isEmpty();
    }
}
