package io.myriad.api.codec;

/** The few protobuf primitives that framing needs. */
public final class Protobuf {
    private Protobuf() {}

    /** Returns the tag of a length-delimited field with a number below 16. */
    public static int lengthDelimitedTag(int field) {
        return field << 3 | WireReader.LENGTH_DELIMITED;
    }

    /** Writes a length-delimited field with a number below 16. */
    public static void field(int number, byte[] value, ByteSink out) {
        out.write(lengthDelimitedTag(number));
        Varints.write(value.length, out);
        out.write(value, 0, value.length);
    }

    /** Returns the encoded size of a length-delimited field with a number below 16. */
    public static long fieldSize(long length) {
        return 1 + Varints.size(length) + length;
    }
}
