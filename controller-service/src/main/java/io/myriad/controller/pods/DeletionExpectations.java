package io.myriad.controller.pods;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Pod;

/**
 * Deletion expectations: tracks the deleted pods of each workload until the informer has observed the deletions.
 * Thread-safe, provided that one worker at a time handles a key.
 */
public final class DeletionExpectations {
    private final Informer<Pod> informer;
    private final Map<ObjectKey, Map<String, Informer.Write>> deleted = new ConcurrentHashMap<>();

    public DeletionExpectations(Informer<Pod> informer) {
        this.informer = informer;
    }

    /** Records that a workload's pod was deleted. */
    public void add(ObjectKey workload, Pod pod) {
        deleted.computeIfAbsent(workload, any -> new ConcurrentHashMap<>()).put(pod.meta().uid(),
                informer.writeWithoutVersion());
    }

    /** Returns the UIDs of the given pods that were deleted but do not appear as terminating yet. */
    public Set<String> among(ObjectKey workload, Collection<Pod> pods) {
        Map<String, Informer.Write> deletions = deleted.get(workload);
        if (deletions == null) {
            return Set.of();
        }
        // A pod that a later relist still shows does exist: the store was restored from a snapshot.
        deletions.values().removeIf(informer::hasSeen);
        Set<String> uids = deletions.keySet();
        Set<String> present = new HashSet<>();
        for (Pod pod : pods) {
            if (!pod.meta().terminating()) {
                present.add(pod.meta().uid());
            }
        }
        uids.retainAll(present);
        if (uids.isEmpty()) {
            deleted.remove(workload);
        }
        return uids;
    }

    /** Drops the state of a deleted workload. */
    public void forget(ObjectKey workload) {
        deleted.remove(workload);
    }
}
