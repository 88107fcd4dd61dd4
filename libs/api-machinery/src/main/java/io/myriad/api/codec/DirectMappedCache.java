package io.myriad.api.codec;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A direct-mapped cache of values keyed by byte sequences: an entry replaces another in the same slot. Slots are
 * accessed without synchronization, because entries are immutable and a lost one is recomputed.
 */
final class DirectMappedCache<T> {
    private record Entry<T>(byte[] bytes, T value) {}

    private final @Nullable Entry<T>[] entries;

    @SuppressWarnings({"unchecked", "rawtypes"})
    DirectMappedCache(int places) {
        this.entries = new Entry[places];
    }

    /** Returns the cached value for these bytes, or null. */
    @Nullable
    T find(int place, byte[] source, int start, int end) {
        Entry<T> known = entries[place];
        return known != null && Arrays.equals(known.bytes, 0, known.bytes.length, source, start, end)
                ? known.value
                : null;
    }

    void keep(int place, byte[] source, int start, int end, T value) {
        entries[place] = new Entry<>(Arrays.copyOfRange(source, start, end), value);
    }
}
