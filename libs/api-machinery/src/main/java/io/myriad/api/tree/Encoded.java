package io.myriad.api.tree;

import java.util.Arrays;

import tools.jackson.databind.node.ObjectNode;

/** The encoded form of an object in a tree: a range of bytes that are never modified. */
public abstract class Encoded {
    private final byte[] data;
    private final int offset;
    private final int length;

    protected Encoded(byte[] data, int offset, int length) {
        this.data = data;
        this.offset = offset;
        this.length = length;
    }

    /** Decodes the bytes to a new object from {@link JsonNodes#FACTORY}, whose own objects may be lazy. */
    protected abstract ObjectNode decode();

    /** Returns the schema or syntax of the bytes. Equal bytes in equal formats are equal objects. */
    public abstract Object format();

    public final byte[] data() {
        return data;
    }

    public final int offset() {
        return offset;
    }

    public final int length() {
        return length;
    }

    final boolean isSame(Encoded other) {
        return format().equals(other.format())
                && Arrays.equals(data, offset, offset + length, other.data, other.offset, other.offset + other.length);
    }
}
