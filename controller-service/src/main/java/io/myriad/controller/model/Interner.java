package io.myriad.controller.model;

import java.util.concurrent.atomic.AtomicReferenceArray;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;

/**
 * Deduplicates equal values, such as the labels, owners and tolerations of a ReplicaSet's pods. Its size is bounded;
 * dropping entries only reduces sharing. Thread-safe.
 */
public final class Interner<T> {
    private static final int VALUES_MAX = 100_000;
    private static final int RECENT_SLOTS = 256;

    private final Cache<T, T> values = Caches.withMaximumSize(VALUES_MAX);

    /** Objects of one controller arrive together. A hit here saves the clock and the bookkeeping of the cache. */
    private final AtomicReferenceArray<@Nullable T> recent = new AtomicReferenceArray<>(RECENT_SLOTS);

    public T intern(T value) {
        int slot = Math.floorMod(value.hashCode(), RECENT_SLOTS);
        T known = recent.getAcquire(slot);
        if (known == null || !known.equals(value)) {
            known = values.get(value, first -> first);
            recent.setRelease(slot, known);
        }
        return known;
    }
}
