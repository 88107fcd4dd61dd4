package io.myriad.store.mvcc;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * The keys from {@code from} (inclusive) to {@code to} (exclusive). A null {@code to} selects the single key
 * {@code from}; an empty one selects all keys greater than or equal to {@code from}.
 */
public record KeyRange(byte[] from, byte @Nullable [] to) {

    private static final byte[] UNBOUNDED = new byte[0];

    /**
     * Converts the {@code key} and {@code range_end} of an etcd request: an empty range end selects a single key, and
     * {@code \0} selects all keys greater than or equal to the key.
     */
    public static KeyRange ofRequest(byte[] key, byte[] rangeEnd) {
        if (rangeEnd.length == 0) {
            return new KeyRange(key, null);
        }
        return new KeyRange(key, rangeEnd.length == 1 && rangeEnd[0] == 0 ? UNBOUNDED : rangeEnd);
    }

    public static KeyRange single(byte[] key) {
        return new KeyRange(key, null);
    }

    public boolean isSingle() { return to == null; }

    public boolean isUnbounded() { return to != null && to.length == 0; }

    /** Whether the range contains a version's key. */
    public boolean contains(KeyVersion version) {
        int order = version.compareKey(from);
        if (to == null) {
            return order == 0;
        }
        return order >= 0 && (to.length == 0 || version.compareKey(to) < 0);
    }

    public boolean contains(byte[] key) {
        int order = Arrays.compareUnsigned(key, from);
        if (to == null) {
            return order == 0;
        }
        return order >= 0 && (to.length == 0 || Arrays.compareUnsigned(key, to) < 0);
    }
}
