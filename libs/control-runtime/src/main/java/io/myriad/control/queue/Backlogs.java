package io.myriad.control.queue;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The number of keys of each namespace that wait or are being processed, in all work queues that share this object. One
 * queue alone cannot tell a busy namespace from a quiet one, since another controller may feed it one key at a time.
 * Thread-safe.
 */
public final class Backlogs {
    private final Map<String, Integer> keys = new ConcurrentHashMap<>();

    int of(String namespace) {
        return keys.getOrDefault(namespace, 0);
    }

    void increment(String namespace) {
        keys.merge(namespace, 1, Integer::sum);
    }

    void decrement(String namespace) {
        keys.computeIfPresent(namespace, (_, count) -> count == 1 ? null : count - 1);
    }
}
