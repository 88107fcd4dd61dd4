package io.myriad.controller.job;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.control.informer.Informer;
import io.myriad.controller.model.Pod;

/** What the controller remembers of a Job between two rounds of work; used by one worker at a time. */
final class JobMemory {
    /** Pods that were deleted, by uid, until the cache shows it. */
    final Set<String> deleted = new HashSet<>();
    /** Pods whose finalizer was removed, by uid, until the cache shows it. */
    final Set<String> released = new HashSet<>();
    /** The last round of work, in which pods may have been deleted or released. */
    Informer.@Nullable Write lastRound;
    PodBackoff backoff = PodBackoff.NONE;
    /** Whether it is certain which pods another replica has counted, before this one took over. */
    boolean confirmed;

    /** Forgets what the cache shows by now; returns whether it shows all deletions. */
    boolean catchUp(List<Pod> pods, Informer<Pod> informer) {
        if (lastRound != null && informer.hasSeen(lastRound)) {
            // What a later list does not show was undone by a restore of the store.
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
