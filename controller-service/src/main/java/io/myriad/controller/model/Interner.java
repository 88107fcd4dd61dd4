package io.myriad.controller.model;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;

/**
 * Deduplicates equal values, such as the labels, owners and tolerations of a ReplicaSet's pods. Its size is bounded;
 * dropping entries only reduces sharing. Thread-safe.
 */
public final class Interner<T> {
    private static final int VALUES_MAX = 100_000;

    private final Cache<T, T> values = Caches.withMaximumSize(VALUES_MAX);

    public T intern(T value) {
        return values.get(value, first -> first);
    }
}
