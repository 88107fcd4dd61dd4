package io.myriad.control.queue;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The weight of the keys of each namespace that wait or are being processed, in all work queues that share this object. One
 * queue alone cannot tell a busy namespace from a quiet one, since another controller may feed it one key at a time.
 * Thread-safe.
 */
public final class Backlogs {
    private final Map<String, Integer> weights = new ConcurrentHashMap<>();

    int of(String namespace) {
        return weights.getOrDefault(namespace, 0);
    }

    /** Adds a weight, which is negative for finished work. */
    void add(String namespace, int weight) {
        weights.merge(namespace, weight, (sum, added) -> sum + added == 0 ? null : sum + added);
    }
}
