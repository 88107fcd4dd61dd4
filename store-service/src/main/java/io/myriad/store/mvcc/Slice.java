package io.myriad.store.mvcc;

import java.util.Arrays;

/** Part of a shared, immutable byte array. */
public record Slice(byte[] array, int offset, int length) {

    public static final Slice EMPTY = new Slice(new byte[0], 0, 0);

    public static Slice of(byte[] bytes) {
        return new Slice(bytes, 0, bytes.length);
    }

    public byte[] toBytes() {
        return Arrays.copyOfRange(array, offset, offset + length);
    }

    /** Compares the contents as unsigned bytes. */
    public int compareTo(Slice other) {
        return Arrays.compareUnsigned(array, offset, offset + length, other.array, other.offset,
                other.offset + other.length);
    }
}
