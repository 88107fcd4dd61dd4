package io.myriad.api.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Interns recently decoded short strings. Objects repeat namespaces, labels and owners, and every informer in a process
 * decodes the same names and UIDs at about the same time. Sharing the strings saves a third of the objects that the
 * garbage collector has to mark.
 */
final class StringCache {
    private static final int SLOT_BITS = 14;
    /**
     * Maximum length of a cached string. Names, UIDs, timestamps and most label values fit; longer strings are rarely
     * repeated.
     */
    private static final int MAX_LENGTH = 64;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;
    private static final long SIGN_BITS = 0x8080808080808080L;

    /** A string with a copy of its bytes, which can be compared eight at a time. */
    private static final class Entry {
        final byte[] bytes;
        final String text;

        Entry(byte[] bytes) {
            this.bytes = bytes;
            this.text = new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /** Accessed without synchronization: entries are immutable, and each hit is verified. */
    private static final @Nullable Entry[] ENTRIES = new Entry[1 << SLOT_BITS];
    /** The hash of each string, so that a miss need not load it from memory. */
    private static final int[] HASHES = new int[1 << SLOT_BITS];

    private StringCache() {}

    /** Returns the shared string for these bytes, or null if they are too long or not ASCII. */
    static @Nullable String find(byte[] source, int offset, int length) {
        if (length > MAX_LENGTH) {
            return null;
        }
        int end = offset + length;
        long mixed = length;
        long signs = 0;
        int at = offset;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long word = (long) LONGS.get(source, at);
            signs |= word;
            mixed = Long.rotateLeft((mixed ^ word) * HASH_MULTIPLIER, Integer.SIZE);
        }
        long tail = 0;
        for (; at < end; at++) {
            tail = (tail << Byte.SIZE) | (source[at] & 0xFF);
        }
        if (((signs | tail) & SIGN_BITS) != 0) {
            return null;
        }
        int hash = (int) (((mixed ^ (tail << Byte.SIZE)) * HASH_MULTIPLIER) >>> Integer.SIZE);
        int place = hash >>> -SLOT_BITS;
        Entry known = HASHES[place] == hash ? ENTRIES[place] : null;
        if (known == null || !Arrays.equals(known.bytes, 0, known.bytes.length, source, offset, end)) {
            known = new Entry(Arrays.copyOfRange(source, offset, end));
            ENTRIES[place] = known;
            HASHES[place] = hash;
        }
        return known.text;
    }
}
