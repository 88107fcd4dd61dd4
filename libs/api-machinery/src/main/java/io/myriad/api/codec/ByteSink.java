package io.myriad.api.codec;

/** A destination for bytes. Implementations need not be thread-safe. */
public interface ByteSink {
    /** Writes a range of an array. The caller may modify the array afterwards. */
    void write(byte[] bytes, int offset, int length);

    /** Writes the low eight bits of {@code b}. */
    void write(int b);
}
