package io.myriad.api.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A growable byte array. Not thread-safe. */
public final class ByteArraySink implements ByteSink {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int MAX_SIZE_BYTES = Integer.MAX_VALUE - 16;

    private byte[] bytes;
    private int size;

    public ByteArraySink() {
        this(256);
    }

    /** Creates a sink with an initial capacity. */
    public ByteArraySink(int capacity) {
        bytes = new byte[Math.max(16, capacity)];
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        reserve(length);
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
    }

    @Override
    public void write(int b) {
        if (size == bytes.length) {
            grow(1);
        }
        bytes[size++] = (byte) b;
    }

    /**
     * Appends the first {@code length} bytes of an array that is padded to a multiple of eight. For short arrays this
     * is faster than a copy.
     */
    public void writePadded(byte[] padded, int length) {
        reserve(padded.length);
        for (int i = 0; i < padded.length; i += 8) {
            LONGS.set(bytes, size + i, (long) LONGS.get(padded, i));
        }
        size += length;
    }

    /** Ensures that {@link #array()} has at least {@code length} free bytes after {@link #size()}. */
    public void reserve(int length) {
        if (bytes.length - size < length) {
            grow(length);
        }
    }

    /** Returns the backing array, which is replaced when the sink grows. */
    public byte[] array() {
        return bytes;
    }

    /** Returns the number of bytes written. */
    public int size() {
        return size;
    }

    /**
     * Sets the size, to discard bytes or to include bytes written directly to {@link #array()}. It must not exceed the
     * array's length.
     */
    public void size(int newSize) {
        if (newSize < 0 || newSize > bytes.length) {
            throw new IllegalArgumentException("size " + newSize + " of " + bytes.length);
        }
        size = newSize;
    }

    /** Returns a copy of the bytes written. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Returns the bytes written, without copying them if they fill the backing array. The sink must not be used again. */
    public byte[] finish() {
        return bytes.length == size ? bytes : toByteArray();
    }

    private void grow(int length) {
        long needed = (long) size + length;
        if (needed > MAX_SIZE_BYTES) {
            throw new MalformedException("more than " + MAX_SIZE_BYTES + " bytes of output");
        }
        bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_SIZE_BYTES, Math.max(needed, 2L * bytes.length)));
    }
}
