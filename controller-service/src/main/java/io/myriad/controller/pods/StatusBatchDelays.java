package io.myriad.controller.pods;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.control.informer.ObjectKey;

/**
 * The batching delay for syncing a workload after status-only pod changes. A sync costs time proportional to the number
 * of pods, and each starting pod changes several times, so the delay grows with the workload's size. Thread-safe.
 */
public final class StatusBatchDelays {
    /** The delay grows by one millisecond for each this many pods. */
    private static final int COUNTED_IN_A_MILLISECOND = 2;
    /** The maximum delay. */
    private static final long MAX_MILLIS = 500;

    private final Map<ObjectKey, Integer> pods = new ConcurrentHashMap<>();

    /** Records a workload's pod count at its last sync. */
    public void counted(ObjectKey workload, int podCount) {
        pods.put(workload, podCount);
    }

    public long millis(ObjectKey workload) {
        return Math.min(MAX_MILLIS, pods.getOrDefault(workload, 0) / COUNTED_IN_A_MILLISECOND);
    }

    /** Drops the state of a deleted workload. */
    public void forget(ObjectKey workload) {
        pods.remove(workload);
    }
}
