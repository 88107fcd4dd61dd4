package io.myriad.api.codec;

import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Iterates over the fields of a protobuf message in place. {@link #next()} advances to the next field, and the
 * accessors then describe that field. Groups are skipped. Not thread-safe.
 *
 * <pre>{@code
 * WireReader reader = new WireReader(bytes, offset, length);
 * while (reader.next()) {
 *     if (reader.fieldNumber() == 1 && reader.wireType() == WireReader.LENGTH_DELIMITED) {
 *         use(bytes, reader.offset(), reader.length());
 *     }
 * }
 * }</pre>
 */
public final class WireReader {
    public static final int VARINT = 0;
    public static final int FIXED64 = 1;
    public static final int LENGTH_DELIMITED = 2;
    static final int GROUP_START = 3;
    static final int GROUP_END = 4;
    public static final int FIXED32 = 5;

    private final byte[] data;
    private final int limit;
    private int position;
    private int fieldNumber;
    private int wireType;
    private int fieldOffset;
    private int offset;
    private long value;

    /** Creates a reader of the message that fills the array. */
    public WireReader(byte[] data) {
        this(data, 0, data.length);
    }

    /** A reader of the message in {@code data[offset, offset + length)}. */
    public WireReader(byte[] data, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, data.length);
        this.data = data;
        this.position = offset;
        this.limit = offset + length;
    }

    /**
     * Advances to the next field.
     *
     * @return false at the end of the message
     * @throws MalformedException if the message is malformed
     */
    public boolean next() {
        while (position < limit) {
            fieldOffset = position;
            long tag = readVarint();
            wireType = (int) tag & 7;
            long number = tag >>> 3;
            if (number < 1 || number > 0x1fffffff) {
                throw new MalformedException("proto: illegal tag " + number + " (wire type " + wireType + ")");
            }
            fieldNumber = (int) number;
            switch (wireType) {
                case VARINT -> {
                    offset = position;
                    value = readVarint();
                }
                case FIXED64 -> fixed(8);
                case LENGTH_DELIMITED -> {
                    long length = readVarint();
                    if (length < 0 || length > limit - position) {
                        throw length < 0
                                ? new MalformedException("proto: negative length found during unmarshaling")
                                : MalformedException.truncated();
                    }
                    offset = position;
                    position += (int) length;
                }
                case GROUP_START -> {
                    skipGroup();
                    continue;
                }
                case FIXED32 -> fixed(4);
                case GROUP_END -> throw new MalformedException("proto: wiretype end group for non-group");
                default -> throw new MalformedException("proto: illegal wireType " + wireType);
            }
            return true;
        }
        return false;
    }

    private void fixed(int size) {
        if (limit - position < size) {
            throw MalformedException.truncated();
        }
        offset = position;
        long read = 0;
        for (int i = size - 1; i >= 0; i--) {
            read = read << 8 | data[position + i] & 0xff;
        }
        value = read;
        position += size;
    }

    private void skipGroup() {
        int depth = 1;
        while (depth > 0) {
            long tag = readVarint();
            switch ((int) tag & 7) {
                case VARINT -> readVarint();
                case FIXED64 -> skip(8);
                case LENGTH_DELIMITED -> skip(readVarint());
                case GROUP_START -> depth++;
                case GROUP_END -> depth--;
                case FIXED32 -> skip(4);
                default -> throw new MalformedException("proto: illegal wireType " + (tag & 7));
            }
        }
    }

    private void skip(long length) {
        if (length < 0 || length > limit - position) {
            throw MalformedException.truncated();
        }
        position += (int) length;
    }

    private long readVarint() {
        return position < limit && data[position] >= 0 ? data[position++] : readLongVarint();
    }

    private long readLongVarint() {
        long result = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (position >= limit) {
                throw MalformedException.truncated();
            }
            byte b = data[position++];
            result |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return result;
            }
        }
        throw new MalformedException("proto: integer overflow");
    }

    public int fieldNumber() {
        return fieldNumber;
    }

    public int wireType() {
        return wireType;
    }

    /** Returns the offset of the field's tag. */
    public int fieldOffset() {
        return fieldOffset;
    }

    /** Returns the offset of the field's value, after any length prefix. */
    public int offset() {
        return offset;
    }

    /** Returns the length of the field's value in bytes. */
    public int length() {
        return position - offset;
    }

    /** Returns the offset of the next field. */
    public int end() {
        return position;
    }

    /** The value of a varint or fixed field. */
    public long varint() {
        return value;
    }

    /** Throws unless the field has the expected wire type. */
    public void require(int expected) {
        if (wireType != expected) {
            throw new MalformedException("proto: wrong wireType = " + wireType + " for field " + fieldNumber);
        }
    }

    /** Returns the value of a varint field; throws for other wire types. */
    public long number() {
        require(VARINT);
        return value;
    }

    /** Returns the value of a boolean field; throws for other wire types. */
    public boolean flag() {
        return number() != 0;
    }

    /** Returns a copy of a length-delimited field's content; throws for other wire types. */
    public byte[] bytes() {
        require(LENGTH_DELIMITED);
        return Arrays.copyOfRange(data, offset, position);
    }

    /** Returns a reader of the message in a length-delimited field; throws for other wire types. */
    public WireReader message() {
        require(LENGTH_DELIMITED);
        return new WireReader(data, offset, length());
    }

    /** Returns the underlying array without copying it. */
    public byte[] array() {
        return data;
    }

    /** A range of a byte array. */
    public record Slice(byte[] data, int offset, int length) {}

    /**
     * Returns the content of the length-delimited field at a path, or null if it is absent. The last occurrence of each
     * field is used.
     *
     * @param path field numbers, outermost first
     */
    public static @Nullable Slice find(byte[] data, int offset, int length, int... path) {
        int from = offset;
        int size = length;
        for (int number : path) {
            long found = locate(data, from, size, number);
            if (found < 0) {
                return null;
            }
            from = (int) (found >>> 32);
            size = (int) found;
        }
        return new Slice(data, from, size);
    }

    /**
     * Returns the location of the last length-delimited field with this number, with the offset in the high and the
     * length in the low 32 bits; -1 if it is absent.
     */
    public static long locate(byte[] data, int offset, int length, int number) {
        WireReader reader = new WireReader(data, offset, length);
        long found = -1;
        while (reader.next()) {
            if (reader.fieldNumber == number && reader.wireType == LENGTH_DELIMITED) {
                found = (long) reader.offset << 32 | reader.length();
            }
        }
        return found;
    }
}
