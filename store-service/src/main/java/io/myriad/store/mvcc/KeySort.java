package io.myriad.store.mvcc;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Sorts versions by key with a multikey quicksort (Bentley and Sedgewick, 1997). It compares seven bytes at a time in an
 * array of its own. A comparison of whole keys would load both from memory, and go through their long common prefix again.
 */
final class KeySort {
    private static final int DIGIT_BYTES = Long.BYTES - 1;
    private static final long LENGTH_MASK = 0xFF;

    private final KeyVersion[] versions;
    /** The current bytes of each key, padded with zeros, and then the number of the bytes that the key has. */
    private final long[] digits;
    /** The index of each key in {@link #versions}. Swapping references would cost a write barrier each. */
    private final int[] order;

    private KeySort(KeyVersion[] versions) {
        this.versions = versions;
        this.digits = new long[versions.length];
        this.order = IntStream.range(0, versions.length).toArray();
    }

    static KeyVersion[] sorted(KeyVersion[] versions) {
        KeySort sort = new KeySort(versions);
        sort.load(0, versions.length, 0);
        sort.sort(0, versions.length, 0);
        return Arrays.stream(sort.order).mapToObj(index -> versions[index]).toArray(KeyVersion[]::new);
    }

    private void load(int from, int to, int depth) {
        for (int i = from; i < to; i++) {
            Slice key = versions[order[i]].keySlice();
            int length = Math.min(DIGIT_BYTES, key.length() - depth);
            long digit = 0;
            for (int at = 0; at < DIGIT_BYTES; at++) {
                digit = (digit << Byte.SIZE) | (at < length ? key.array()[key.offset() + depth + at] & 0xFF : 0);
            }
            digits[i] = (digit << Byte.SIZE) | length;
        }
    }

    /** Recurses only into the two smaller of the three partitions, which bounds the stack for any keys. */
    private void sort(int first, int end, int commonBytes) {
        int from = first;
        int to = end;
        int depth = commonBytes;
        while (to - from > 1) {
            long pivot = digits[ThreadLocalRandom.current().nextInt(from, to)];
            int equalFrom = from;
            int equalTo = to;
            for (int i = from; i < equalTo;) {
                int sign = Long.compareUnsigned(digits[i], pivot);
                if (sign < 0) {
                    swap(i++, equalFrom++);
                } else if (sign > 0) {
                    swap(i, --equalTo);
                } else {
                    i++;
                }
            }
            // Keys that end within the digit are equal, and need no order.
            int longerTo = (pivot & LENGTH_MASK) == DIGIT_BYTES && equalTo - equalFrom > 1 ? equalTo : equalFrom;
            load(equalFrom, longerTo, depth + DIGIT_BYTES);
            if (longerTo - equalFrom >= Math.max(equalFrom - from, to - equalTo)) {
                sort(from, equalFrom, depth);
                sort(equalTo, to, depth);
                from = equalFrom;
                to = longerTo;
                depth += DIGIT_BYTES;
            } else if (equalFrom - from >= to - equalTo) {
                sort(equalFrom, longerTo, depth + DIGIT_BYTES);
                sort(equalTo, to, depth);
                to = equalFrom;
            } else {
                sort(from, equalFrom, depth);
                sort(equalFrom, longerTo, depth + DIGIT_BYTES);
                from = equalTo;
            }
        }
    }

    private void swap(int one, int other) {
        int index = order[one];
        order[one] = order[other];
        order[other] = index;
        long digit = digits[one];
        digits[one] = digits[other];
        digits[other] = digit;
    }
}
