package io.myriad.api.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;

/**
 * Creates bounded Caffeine caches. They evict on the calling thread, so that they need no other thread and keep their bound when
 * the processors are busy. Any entry may be evicted, even a recent one: a caller must not rely on finding what it has put.
 */
public final class Caches {
    private Caches() {}

    /** Returns a cache of at most {@code entries} entries. */
    public static <K, V> Cache<K, V> withMaximumSize(long entries) {
        return Caffeine.newBuilder().executor(Runnable::run).maximumSize(entries).build();
    }

    /** Returns a cache whose entries together weigh at most {@code weight}. */
    public static <K, V> Cache<K, V> withMaximumWeight(long weight, Weigher<K, V> weigher) {
        return Caffeine.newBuilder().executor(Runnable::run).maximumWeight(weight).weigher(weigher).build();
    }
}
