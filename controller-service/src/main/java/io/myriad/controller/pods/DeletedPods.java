package io.myriad.controller.pods;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Pod;

/** Remembers which pods of a workload were deleted, until the informer knows it too. Thread-safe; one worker per key. */
public final class DeletedPods {
    private final Informer<Pod> informer;
    private final Map<ObjectKey, Map<String, Informer.Write>> deleted = new ConcurrentHashMap<>();

    public DeletedPods(Informer<Pod> informer) {
        this.informer = informer;
    }

    /** The workload's pod is on its way out. */
    public void add(ObjectKey workload, Pod pod) {
        deleted.computeIfAbsent(workload, any -> new ConcurrentHashMap<>()).put(pod.meta().uid(),
                informer.writeWithoutVersion());
    }

    /** The uids of those among the workload's pods that were deleted though they do not look so. */
    public Set<String> among(ObjectKey workload, Collection<Pod> pods) {
        Map<String, Informer.Write> deletions = deleted.get(workload);
        if (deletions == null) {
            return Set.of();
        }
        // A pod that a later list shows is there: the store was restored from a snapshot.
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

    /** The workload is gone. */
    public void forget(ObjectKey workload) {
        deleted.remove(workload);
    }
}
