package io.myriad.api.cache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A cache that evicts the least recently used entries. It suits keys that are used in a burst and then never again,
 * like the templates of a rollout, which {@link Caches} would keep for their past frequency at the cost of new ones.
 * Thread-safe.
 */
public final class LruCache<K, V> {
    /** The approximate memory of an entry itself. */
    private static final int ENTRY_BYTES = 96;

    private record Weighted<V>(V value, long bytes) {}

    private final Map<K, Weighted<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private long usedBytes;

    public LruCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a cache whose limit is the heap's size divided by a number, or a minimum if that is more. */
    public static <K, V> LruCache<K, V> withPartOfHeap(int divisor, long minBytes) {
        return new LruCache<>(Math.max(minBytes, Runtime.getRuntime().maxMemory() / divisor));
    }

    public synchronized @Nullable V get(K key) {
        Weighted<V> known = entries.get(key);
        return known == null ? null : known.value;
    }

    /**
     * Adds or replaces an entry. One that exceeds the limit by itself only removes its predecessor.
     *
     * @param bytes the size of key and value
     */
    public synchronized void put(K key, V value, long bytes) {
        Weighted<V> previous = entries.remove(key);
        usedBytes -= previous == null ? 0 : previous.bytes;
        Weighted<V> added = new Weighted<>(value, ENTRY_BYTES + bytes);
        if (added.bytes > maxBytes) {
            return;
        }
        entries.put(key, added);
        usedBytes += added.bytes;
        for (Iterator<Weighted<V>> oldest = entries.values().iterator(); usedBytes > maxBytes;) {
            usedBytes -= oldest.next().bytes;
            oldest.remove();
        }
    }
}
