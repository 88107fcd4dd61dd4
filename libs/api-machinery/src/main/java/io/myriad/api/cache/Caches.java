package io.myriad.api.cache;

import java.time.Duration;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;

/**
 * Creates bounded Caffeine caches. They evict on the calling thread, so that they need no other thread and keep their bound when
 * the processors are busy. Any entry may be evicted, even a recent one: a caller must not rely on finding what it has put.
 */
public final class Caches {
    /** How long an unused entry is kept, so that caches do not fill up with what belongs to deleted objects. */
    public static final Duration IDLE_LIMIT = Duration.ofSeconds(Long.getLong("myriad.cache-idle-seconds", 3_600));

    private Caches() {}

    /** Returns a cache of at most {@code entries} entries. */
    public static <K, V> Cache<K, V> withMaximumSize(long entries) {
        return builder().maximumSize(entries).build();
    }

    /** Returns a cache of at most {@code entries} entries, which compares keys by identity and does not keep them alive. */
    public static <K, V> Cache<K, V> withWeakKeys(long entries) {
        return builder().weakKeys().maximumSize(entries).build();
    }

    /** Returns a cache whose entries together weigh at most {@code weight}. */
    public static <K, V> Cache<K, V> withMaximumWeight(long weight, Weigher<K, V> weigher) {
        return builder().maximumWeight(weight).weigher(weigher).build();
    }

    private static Caffeine<Object, Object> builder() {
        return Caffeine.newBuilder().executor(Runnable::run).expireAfterAccess(IDLE_LIMIT);
    }
}
