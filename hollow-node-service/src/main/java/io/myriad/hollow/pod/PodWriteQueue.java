package io.myriad.hollow.pod;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * FIFO queue of pods with a pending write, which limits the number of in-flight writes. A patch is built only when it
 * is sent, so hundreds of thousands of pods can wait without holding a status in memory. Confined to the
 * {@code NodeLoop} thread.
 */
final class PodWriteQueue {
    /** The number of new pods per second whose first status is written without a delay. */
    static final int PROMPT_PODS_PER_SECOND = 100;

    private final int callsMax;
    private final Queue<PodWrites> waiting = new ArrayDeque<>();
    private volatile int calls;
    private volatile int length;
    private long second;
    private int newPods;
    private int newPodsBefore;

    PodWriteQueue(int callsMax) {
        this.callsMax = callsMax;
    }

    /** Enqueues a pod's write, and sends it immediately if the limit allows. */
    void add(PodWrites pod) {
        waiting.add(pod);
        send();
    }

    /** Counts a new pod, and returns whether it is part of a burst, in this second or the previous one. */
    boolean isBurst(long nowMillis) {
        if (nowMillis / 1_000 != second) {
            newPodsBefore = nowMillis / 1_000 == second + 1 ? newPods : 0;
            second = nowMillis / 1_000;
            newPods = 0;
        }
        return Math.max(++newPods, newPodsBefore) > PROMPT_PODS_PER_SECOND;
    }

    /** Releases the slot of a completed write. */
    void answered() {
        calls--;
        send();
    }

    private void send() {
        while (calls < callsMax && !waiting.isEmpty()) {
            if (waiting.remove().write()) {
                calls++;
            }
        }
        length = waiting.size();
    }

    /** Returns the number of in-flight writes. Thread-safe. */
    int calls() {
        return calls;
    }

    /** Returns the number of queued pods. Thread-safe. */
    int length() {
        return length;
    }
}
