package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;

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
    /** Accessed without synchronization: strings are immutable, and each hit is verified. */
    private static final @Nullable String[] TEXTS = new String[1 << SLOT_BITS];
    /** The hash of each string, so that a miss need not load it from memory. */
    private static final int[] HASHES = new int[1 << SLOT_BITS];

    private StringCache() {}

    /** Returns the shared string for these bytes, or null if they are too long or not ASCII. */
    static @Nullable String find(byte[] source, int offset, int length) {
        if (length > MAX_LENGTH) {
            return null;
        }
        int end = offset + length;
        int hash = length;
        int signs = 0;
        for (int i = offset; i < end; i++) {
            byte next = source[i];
            signs |= next;
            hash = 31 * hash + next;
        }
        if (signs < 0) {
            return null;
        }
        int place = hash * 0x9E3779B9 >>> -SLOT_BITS;
        String known = HASHES[place] == hash ? TEXTS[place] : null;
        if (known != null && known.length() == length && matches(known, source, offset)) {
            return known;
        }
        String text = new String(source, offset, length, StandardCharsets.ISO_8859_1);
        TEXTS[place] = text;
        HASHES[place] = hash;
        return text;
    }

    private static boolean matches(String text, byte[] source, int offset) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) != source[offset + i]) {
                return false;
            }
        }
        return true;
    }
}
