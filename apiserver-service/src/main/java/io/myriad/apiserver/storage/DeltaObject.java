package io.myriad.apiserver.storage;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;

/**
 * A protobuf object that is kept as ranges of a base, which it shares with similar objects, and bytes of its own. Its
 * array has this format, with numbers as varints:
 *
 * <pre>
 * head | (number of own bytes | own bytes | offset in the base | number of bytes from the base)...
 * </pre>
 *
 * The head is the start of the object, up to the managed fields, so that labels are read in place.
 */
final class DeltaObject extends CachedObject {
    /** The value of a selectable field, which is compared by identity. */
    record FieldValue(Object field, String value) {}

    private final byte[] base;
    private final int headLength;
    private final int size;
    /** Saves repeated scans from following the ranges. A lost update only repeats that work. */
    private @Nullable FieldValue remembered;

    /**
     * @param whole the same object as one array
     * @param delta the head and the ranges
     */
    DeltaObject(CachedObject whole, byte[] delta, int headLength, byte[] base) {
        super(whole.namespace(), whole.name(), delta, whole.resourceVersion());
        this.base = base;
        this.headLength = headLength;
        this.size = whole.size();
    }

    @Nullable
    FieldValue remembered() {
        return remembered;
    }

    void remember(FieldValue value) {
        remembered = value;
    }

    byte[] base() {
        return base;
    }

    @Override
    int headLength() {
        return headLength;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public byte[] bytes() {
        ByteArraySink out = new ByteArraySink(size);
        writeTo(0, size, out);
        return out.finish();
    }

    @Override
    public void writeTo(int from, int to, ByteSink out) {
        Cursor cursor = new Cursor();
        cursor.skip(from);
        cursor.copy(to - from, out);
    }

    /**
     * Returns a message that contains the field at a path of field numbers, as its top-level field. It is empty if the
     * field is absent, and null if it cannot be found without reassembling the object.
     */
    byte @Nullable [] field(int[] path) {
        return new Cursor().field(path);
    }

    /** Reads the encoded object forwards, across its ranges. */
    private final class Cursor {
        private final byte[] delta = head();
        /** The index in {@link #delta} of the next range's description. */
        private int next = headLength;
        private boolean ownIsNext = true;
        private byte[] array = delta;
        private int offset;
        private int remaining = headLength;
        private int position;

        private int readNumber() {
            int value = (int) Varints.get(delta, next);
            next += Varints.size(value);
            return value;
        }

        private void nextRange() {
            if (ownIsNext) {
                array = delta;
                remaining = readNumber();
                offset = next;
                next += remaining;
            } else {
                array = base;
                offset = readNumber();
                remaining = readNumber();
            }
            ownIsNext = !ownIsNext;
        }

        /** Advances by up to {@code wanted} bytes within one range, and returns how many precede {@link #offset}. */
        private int advance(int wanted) {
            while (remaining == 0) {
                nextRange();
            }
            int count = Math.min(wanted, remaining);
            offset += count;
            remaining -= count;
            position += count;
            return count;
        }

        void skip(int length) {
            for (int left = length; left > 0;) {
                left -= advance(left);
            }
        }

        void copy(int length, ByteSink out) {
            for (int left = length; left > 0;) {
                int count = advance(left);
                out.write(array, offset - count, count);
                left -= count;
            }
        }

        /** Reads a non-negative varint that ends before {@code limit}; returns a negative number otherwise. */
        private long varint(int limit) {
            long value = 0;
            for (int shift = 0; shift < Long.SIZE && position < limit; shift += 7) {
                advance(1);
                byte read = array[offset - 1];
                value |= (read & 0x7FL) << shift;
                if (read >= 0) {
                    return value;
                }
            }
            return -1;
        }

        byte @Nullable [] field(int[] path) {
            int limit = size;
            int depth = 0;
            while (position < limit) {
                long tag = varint(limit);
                long value = varint(limit);
                boolean delimited = (tag & 7) == WireReader.LENGTH_DELIMITED;
                if (tag < 0 || value < 0 || (delimited ? value > limit - position : (tag & 7) != WireReader.VARINT)) {
                    return null;
                }
                int length = delimited ? (int) value : 0;
                boolean onPath = tag >>> 3 == path[depth];
                if (onPath && depth == path.length - 1) {
                    ByteArraySink out = new ByteArraySink(Varints.size(tag) + Varints.size(value) + length);
                    Varints.write(tag, out);
                    Varints.write(value, out);
                    copy(length, out);
                    return out.toByteArray();
                }
                if (onPath && delimited) {
                    limit = position + length;
                    depth++;
                } else {
                    skip(length);
                }
            }
            return new byte[0];
        }
    }
}
