package io.myriad.hollow.core;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * FIFO queue of pods with a pending write, which limits the number of in-flight writes. A patch is built only when it
 * is sent, so hundreds of thousands of pods can wait without holding a status in memory. Confined to the
 * {@link NodeLoop} thread.
 */
final class PodWriteQueue {
    private final int callsMax;
    private final Queue<PodWrites> waiting = new ArrayDeque<>();
    private volatile int calls;
    private volatile int length;

    PodWriteQueue(int callsMax) {
        this.callsMax = callsMax;
    }

    /** Enqueues a pod's write, and sends it immediately if the limit allows. */
    void add(PodWrites pod) {
        waiting.add(pod);
        send();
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
