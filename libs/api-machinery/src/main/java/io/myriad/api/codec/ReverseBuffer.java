package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

/**
 * A buffer that writes protobuf back to front, like gogo's encoder. A message's content is written before its length
 * prefix, so no sizes need to be computed in advance. Not thread-safe.
 */
public final class ReverseBuffer {
    private static final int POOL_SIZE = 8;
    private static final int MAX_POOLED_BYTES = 128 << 10;
    /** Idle buffers. Thread-local ones would not be reused, since each request has its own virtual thread. */
    private static final AtomicReferenceArray<@Nullable ReverseBuffer> POOL = new AtomicReferenceArray<>(POOL_SIZE);

    private byte[] bytes;
    private int start;

    public ReverseBuffer(int capacity) {
        bytes = new byte[capacity];
        start = capacity;
    }

    /** Returns an empty buffer from the pool, or a new one. */
    static ReverseBuffer borrow() {
        ReverseBuffer idle = POOL.getAndSet(poolSlot(), null);
        return idle == null ? new ReverseBuffer(1024) : idle;
    }

    private static int poolSlot() {
        return (int) (Thread.currentThread().threadId() % POOL_SIZE);
    }

    /** Returns a copy of the written bytes, and gives the buffer to the pool. It must not be used afterwards. */
    byte[] release() {
        byte[] written = Arrays.copyOfRange(bytes, start, bytes.length);
        if (bytes.length <= MAX_POOLED_BYTES) {
            start = bytes.length;
            POOL.setRelease(poolSlot(), this);
        }
        return written;
    }

    /** The number of bytes written. */
    int size() {
        return bytes.length - start;
    }

    /**
     * Returns the written bytes, without a copy if the buffer is exactly full. The buffer must not be used afterwards.
     */
    public byte[] finish() {
        return start == 0 ? bytes : Arrays.copyOfRange(bytes, start, bytes.length);
    }

    public void tag(int number, int wireType) {
        varint((long) number << 3 | wireType);
    }

    /** Prepends the length of the bytes written since {@code size() == end}, and then the field's tag. */
    void lengthAndTag(int end, int number) {
        varint(size() - end);
        tag(number, WireReader.LENGTH_DELIMITED);
    }

    public void varint(long value) {
        int length = Varints.size(value);
        reserve(length);
        start -= length;
        Varints.put(bytes, start, value);
    }

    void fixed64(long value) {
        reserve(8);
        start -= 8;
        for (int i = 0; i < 8; i++) {
            bytes[start + i] = (byte) (value >>> 8 * i);
        }
    }

    void raw(byte[] source) {
        raw(source, 0, source.length);
    }

    void raw(byte[] source, int offset, int length) {
        reserve(length);
        start -= length;
        System.arraycopy(source, offset, bytes, start, length);
    }

    void text(String text) {
        int length = text.length();
        reserve(length);
        byte[] target = bytes;
        int from = start - length;
        int bits = 0;
        for (int i = 0; i < length; i++) {
            char next = text.charAt(i);
            bits |= next;
            target[from + i] = (byte) next;
        }
        if (bits < 0x80) {
            start = from;
        } else {
            raw(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private void reserve(int length) {
        if (start < length) {
            int used = size();
            // One long value is followed by a few short ones, which must not double the buffer.
            long wanted = Math.max(2L * bytes.length, (long) used + length + length / 8);
            byte[] larger = new byte[(int) Math.min(Integer.MAX_VALUE - 16, wanted)];
            if (larger.length - used < length) {
                throw new MalformedException("more than " + larger.length + " bytes of output");
            }
            System.arraycopy(bytes, start, larger, larger.length - used, used);
            bytes = larger;
            start = larger.length - used;
        }
    }
}
