package io.myriad.api.cache;

import java.util.Arrays;
import java.util.function.Function;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

/**
 * A direct-mapped cache of values keyed by byte sequences: an entry replaces another in the same slot. Slots are
 * accessed without synchronization, because entries are immutable and a lost one is recomputed.
 */
public final class DirectMappedCache<T> {
    private record Entry<T>(byte[] bytes, T value) {}

    private final @Nullable Entry<T>[] entries;

    @SuppressWarnings({"unchecked", "rawtypes"})
    public DirectMappedCache(int places) {
        this.entries = new Entry[places];
    }

    /** Returns the cached value for these bytes, or null. */
    public @Nullable T find(int place, byte[] source, int start, int end) {
        Entry<T> known = entries[place];
        return known != null && Arrays.equals(known.bytes, 0, known.bytes.length, source, start, end)
                ? known.value
                : null;
    }

    /** Caches a value, with a copy of the bytes as its key. */
    public void keep(int place, byte[] source, int start, int end, T value) {
        entries[place] = new Entry<>(Arrays.copyOfRange(source, start, end), value);
    }

    /** Returns the value for these bytes. On a miss it is computed from the input, which the bytes must determine. */
    public <I> T get(byte[] source, int start, int end, I input, Function<I, T> compute) {
        CRC32C hash = new CRC32C();
        hash.update(source, start, end - start);
        int place = (int) (hash.getValue() % entries.length);
        T value = find(place, source, start, end);
        if (value == null) {
            value = compute.apply(input);
            keep(place, source, start, end, value);
        }
        return value;
    }
}
