package io.myriad.api.cache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * A cache that evicts the least recently used entries. It suits keys that are used in a burst and then never again,
 * like the templates of a rollout, which {@link Caches} would keep for their past frequency at the cost of new ones.
 * Entries that have not been used for {@link Caches#IDLE_LIMIT} are removed when another is added. Thread-safe.
 */
public final class LruCache<K, V> {
    /** The approximate memory of an entry itself. */
    private static final int ENTRY_BYTES = 96;

    private static final long IDLE_NANOS = Caches.IDLE_LIMIT.toNanos();

    private static final class Weighted<V> {
        final V value;
        final long bytes;
        long usedNanos;

        Weighted(V value, long bytes, long usedNanos) {
            this.value = value;
            this.bytes = bytes;
            this.usedNanos = usedNanos;
        }
    }

    private final Map<K, Weighted<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private final LongSupplier nanoTime;
    private long usedBytes;

    public LruCache(long maxBytes) {
        this(maxBytes, System::nanoTime);
    }

    LruCache(long maxBytes, LongSupplier nanoTime) {
        this.maxBytes = maxBytes;
        this.nanoTime = nanoTime;
    }

    /** Returns a cache whose limit is the heap's size divided by a number, or a minimum if that is more. */
    public static <K, V> LruCache<K, V> withPartOfHeap(int divisor, long minBytes) {
        return new LruCache<>(Math.max(minBytes, Runtime.getRuntime().maxMemory() / divisor));
    }

    public synchronized @Nullable V get(K key) {
        Weighted<V> known = entries.get(key);
        if (known == null) {
            return null;
        }
        known.usedNanos = nanoTime.getAsLong();
        return known.value;
    }

    /**
     * Adds or replaces an entry. One that exceeds the limit by itself only removes its predecessor.
     *
     * @param bytes the size of key and value
     */
    public synchronized void put(K key, V value, long bytes) {
        Weighted<V> previous = entries.remove(key);
        usedBytes -= previous == null ? 0 : previous.bytes;
        Weighted<V> added = new Weighted<>(value, ENTRY_BYTES + bytes, nanoTime.getAsLong());
        if (added.bytes > maxBytes) {
            return;
        }
        entries.put(key, added);
        usedBytes += added.bytes;
        for (Iterator<Weighted<V>> oldest = entries.values().iterator(); oldest.hasNext();) {
            Weighted<V> entry = oldest.next();
            if (usedBytes <= maxBytes && added.usedNanos - entry.usedNanos <= IDLE_NANOS) {
                return;
            }
            usedBytes -= entry.bytes;
            oldest.remove();
        }
    }
}
