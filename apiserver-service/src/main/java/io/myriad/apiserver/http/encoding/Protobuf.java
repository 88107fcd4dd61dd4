package io.myriad.apiserver.http.encoding;

import io.myriad.api.codec.ByteSink;

/** The few protobuf primitives that framing needs. */
public final class Protobuf {
    private static final int LENGTH_DELIMITED = 2;

    private Protobuf() {}

    /** The tag of a length-delimited field with a number below 16. */
    public static int lengthDelimitedTag(int field) {
        return field << 3 | LENGTH_DELIMITED;
    }

    public static void varint(long value, ByteSink out) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.write((int) (rest & 0x7f | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    /** Writes a length-delimited field with a number below 16. */
    public static void field(int number, byte[] value, ByteSink out) {
        out.write(lengthDelimitedTag(number));
        varint(value.length, out);
        out.write(value, 0, value.length);
    }

    /** Returns the encoded size of a varint. */
    static int varintSize(long value) {
        return Math.max(1, (64 - Long.numberOfLeadingZeros(value) + 6) / 7);
    }

    /** Returns the encoded size of a length-delimited field with a number below 16. */
    public static long fieldSize(long length) {
        return 1 + varintSize(length) + length;
    }
}
