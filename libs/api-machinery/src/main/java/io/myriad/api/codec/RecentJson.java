package io.myriad.api.codec;

import java.util.Arrays;

/**
 * Raw JSON that was checked recently and is written unchanged. Neighbours in a list are often the work of one program, and
 * have the same managed fields. Comparing them takes a twentieth of the time of checking.
 */
final class RecentJson {
    private static final int PLACES = 64;
    private static final int MAX_LENGTH = 4 << 10;
    private static final RecentValues<Boolean> CHECKED = new RecentValues<>(PLACES);

    private RecentJson() {}

    static boolean contains(byte[] in, int offset, int length) {
        // By length: texts that differ all the time, such as those that name an address, leave others alone.
        return CHECKED.find(length % PLACES, in, offset, offset + length) != null;
    }

    /** Keeps a text that was checked, if it was written unchanged. */
    static void add(byte[] in, int offset, int length, byte[] written, int start, int end) {
        if (length <= MAX_LENGTH && Arrays.equals(in, offset, offset + length, written, start, end)) {
            CHECKED.keep(length % PLACES, in, offset, offset + length, true);
        }
    }
}
