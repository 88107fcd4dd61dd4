package io.myriad.api.codec;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Values that were made of bytes recently. One replaces another one with the same place. Places are read and written
 * without synchronization: entries are immutable, and a lost one is made again.
 */
final class RecentValues<T> {
    private record Entry<T>(byte[] bytes, T value) {}

    private final @Nullable Entry<T>[] entries;

    @SuppressWarnings({"unchecked", "rawtypes"})
    RecentValues(int places) {
        this.entries = new Entry[places];
    }

    /** The value of the same bytes, or null. */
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
