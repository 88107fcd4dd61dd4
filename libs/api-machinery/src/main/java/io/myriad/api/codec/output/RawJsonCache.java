package io.myriad.api.codec.output;

import java.util.Arrays;

import io.myriad.api.cache.DirectMappedCache;

/**
 * A cache of raw JSON values that were recently validated and need no changes. Adjacent list items often come from one
 * controller and have the same managed fields, and comparing them is ten times faster than validating them.
 */
final class RawJsonCache {
    private static final int SLOTS = 64;
    private static final int MAX_LENGTH = 16 << 10;
    private static final DirectMappedCache<Boolean> CHECKED = new DirectMappedCache<>(SLOTS);

    private RawJsonCache() {}

    static boolean contains(byte[] in, int offset, int length) {
        // Slots are chosen by length, so that values that always differ, such as those with an IP address, do not evict
        // the others.
        return CHECKED.find(length % SLOTS, in, offset, offset + length) != null;
    }

    /** Caches a validated value if compacting it did not change it. */
    static void add(byte[] in, int offset, int length, byte[] written, int start, int end) {
        if (length <= MAX_LENGTH && Arrays.equals(in, offset, offset + length, written, start, end)) {
            CHECKED.keep(length % SLOTS, in, offset, offset + length, true);
        }
    }
}
