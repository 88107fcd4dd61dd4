package io.myriad.hollow.pod;

import java.time.InstantSource;

import io.myriad.api.wait.FairQueue;

/**
 * The pods with a pending write, whose namespaces take turns. It limits the number of in-flight writes. A patch is built only when it
 * is sent, so hundreds of thousands of pods can wait without holding a status in memory. Confined to the
 * {@code NodeLoop} thread.
 */
final class PodWriteQueue {
    /** The number of new pods per second whose first status is written without a delay. */
    static final int PROMPT_PODS_PER_SECOND = 100;

    /** Finding the oldest write takes a step for each namespace, so it is done only this often. */
    private static final long OLDEST_CHECK_MILLIS = 1_000;

    private record Queued(PodWrites writes, long sinceMillis) {}

    private final int callsMax;
    private final InstantSource clock;
    private final FairQueue<Queued> waiting = new FairQueue<>();
    /** When the oldest write was queued, as of {@link #oldestCheckedMillis}. */
    private volatile long oldestMillis;
    private long oldestCheckedMillis;
    private volatile int calls;
    private volatile int length;
    private long second;
    private int newPods;
    private int newPodsBefore;

    PodWriteQueue(int callsMax, InstantSource clock) {
        this.clock = clock;
        this.callsMax = callsMax;
    }

    /** Enqueues a pod's write, and sends it immediately if the limit allows. */
    void add(String namespace, PodWrites pod) {
        long now = clock.millis();
        if (waiting.size() == 0) {
            oldestMillis = now;
        }
        waiting.add(namespace, new Queued(pod, now));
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
        Queued next;
        while (calls < callsMax && (next = waiting.poll()) != null) {
            if (next.writes.write()) {
                calls++;
            }
        }
        length = waiting.size();
        if (length > 0 && Math.abs(clock.millis() - oldestCheckedMillis) >= OLDEST_CHECK_MILLIS) {
            oldestCheckedMillis = clock.millis();
            oldestMillis = waiting.heads().mapToLong(Queued::sinceMillis).min().orElseThrow();
        }
    }

    /** Returns for how many seconds the oldest write has been queued. Thread-safe. */
    double delaySeconds() {
        return length == 0 ? 0 : Math.max(0, clock.millis() - oldestMillis) / 1e3;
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
