package io.myriad.api.codec;

/** Protobuf's variable-length integers: seven bits per byte, least significant first. Negative values take ten bytes. */
public final class Varints {
    private Varints() {}

    /** Returns the encoded size of a value, from 1 to 10 bytes. */
    public static int size(long value) {
        return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    /** Writes a value at {@code position} and returns the position after it. */
    public static int put(byte[] target, int position, long value) {
        long rest = value;
        int at = position;
        while ((rest & ~0x7FL) != 0) {
            target[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        target[at++] = (byte) rest;
        return at;
    }

    /** Writes a value to a sink. */
    public static void write(long value, ByteSink out) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    /** Reads a varint that is known to be well-formed. {@link WireReader} reads untrusted input. */
    public static long get(byte[] source, int position) {
        long value = 0;
        for (int at = position, shift = 0;; at++, shift += 7) {
            value |= (source[at] & 0x7FL) << shift;
            if (source[at] >= 0) {
                return value;
            }
        }
    }
}
