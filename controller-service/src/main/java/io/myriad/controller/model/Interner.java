package io.myriad.controller.model;

import java.util.concurrent.ConcurrentHashMap;

/**
 * Deduplicates equal values, such as the labels, owners and tolerations of a ReplicaSet's pods. Its size is bounded;
 * dropping entries only reduces sharing. Thread-safe.
 */
public final class Interner<T> {
    private static final int VALUES_MAX = 100_000;

    private final ConcurrentHashMap<T, T> values = new ConcurrentHashMap<>();

    public T intern(T value) {
        T known = values.putIfAbsent(value, value);
        if (known != null) {
            return known;
        }
        if (values.size() > VALUES_MAX) {
            values.clear();
        }
        return value;
    }
}
