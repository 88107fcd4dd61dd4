package io.myriad.scheduler.queue;

import java.util.List;

/**
 * The state of the scheduling queue: the size of each sub-queue, and the pods that have the highest priority.
 *
 * @param pods at most {@value #MAX_PODS} pods
 */
public record QueueSnapshot(int active, int backoff, int unschedulable, int gated, List<PendingPod> pods) {
    static final int MAX_PODS = 100;

    /**
     * A pod in the queue.
     *
     * @param queue the sub-queue, in lower case
     * @param rejectedBy the plugins that rejected it in the last attempt
     */
    public record PendingPod(String namespace, String name, int priority, String queue, int attempts,
            List<String> rejectedBy) {}
}
