package io.myriad.store.wire;

import java.util.Arrays;

/**
 * An encoded message as a list of byte arrays. They may be shared and are never modified, so nothing is copied before
 * the transport's buffer, and a message of any size can be sent in pieces.
 */
public final class WireMessage {

    private final byte[][] parts;
    private final int size;

    private WireMessage(byte[][] parts, int size) {
        this.parts = parts;
        this.size = size;
    }

    /** Wraps an encoded message without copying it. */
    public static WireMessage of(byte[] bytes) {
        return new WireMessage(new byte[][]{bytes}, bytes.length);
    }

    /** Size in bytes. */
    public int size() {
        return size;
    }

    /** Returns the number of byte arrays. */
    public int parts() {
        return parts.length;
    }

    /** Returns one of the byte arrays without copying it. */
    public byte[] part(int index) {
        return parts[index];
    }

    /** Copies the whole message into a new array. */
    public byte[] toByteArray() {
        byte[] bytes = new byte[size];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, bytes, at, part.length);
            at += part.length;
        }
        return bytes;
    }

    /**
     * Builds a message from its fields, in order. Field numbers must be below 16.
     *
     * <pre>{@code
     * new WireMessage.Builder(2).fields(header).bytes(2, keyValue).varint(4, count).build()
     * }</pre>
     */
    public static final class Builder {

        /** Size of a one-byte tag plus the longest varint. */
        private static final int LONGEST_BYTES = 11;
        private static final int MOST_OWN_BYTES = 4 * LONGEST_BYTES;

        private byte[][] parts;
        private int count;
        private long size;
        /** Buffer for the tags, lengths and varints added since the last shared array. */
        private final byte[] own = new byte[MOST_OWN_BYTES];
        private int ownLength;

        /** @param shared the expected number of shared arrays */
        public Builder(int shared) {
            parts = new byte[2 * shared + 1][];
        }

        /** Adds fields that are already encoded, without copying them. */
        public Builder fields(byte[] encoded) {
            endOwn();
            append(encoded);
            return this;
        }

        /** Adds a varint field, unless its value is 0, which proto3 omits. */
        public Builder varint(int number, long value) {
            makeRoom();
            ownLength = Wire.putVarintField(own, ownLength, number, value);
            return this;
        }

        /** Adds a length-delimited field (string, bytes or encoded message) without copying it. */
        public Builder bytes(int number, byte[] content) {
            return prefix(number, content.length).fields(content);
        }

        /** Adds a nested message field. */
        public Builder message(int number, WireMessage message) {
            prefix(number, message.size);
            for (byte[] part : message.parts) {
                fields(part);
            }
            return this;
        }

        /** Adds the tag and length of a nested message whose fields are added next. */
        public Builder prefix(int number, int length) {
            makeRoom();
            ownLength = Wire.putLengthPrefix(own, ownLength, number, length);
            return this;
        }

        /** Returns the message; throws {@link ArithmeticException} if it exceeds 2 GiB. */
        public WireMessage build() {
            endOwn();
            return new WireMessage(count == parts.length ? parts : Arrays.copyOf(parts, count),
                    Math.toIntExact(size));
        }

        private void makeRoom() {
            if (ownLength > own.length - LONGEST_BYTES) {
                endOwn();
            }
        }

        private void endOwn() {
            if (ownLength > 0) {
                append(Arrays.copyOf(own, ownLength));
                ownLength = 0;
            }
        }

        private void append(byte[] part) {
            if (part.length == 0) {
                return;
            }
            if (count == parts.length) {
                parts = Arrays.copyOf(parts, 2 * count + 1);
            }
            parts[count++] = part;
            size += part.length;
        }
    }
}
