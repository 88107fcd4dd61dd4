package io.myriad.api.codec;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.WireLayout.Slot;
import io.myriad.api.tree.Encoded;

/** A map as its entries in a protobuf message, with their tags. It has at least one. */
public final class EncodedMap extends Encoded {

    private final Slot slot;
    private final int depth;

    /** @param depth the number of enclosing messages */
    EncodedMap(byte[] data, int offset, int length, Slot slot, int depth) {
        super(data, offset, length);
        this.slot = slot;
        this.depth = depth;
    }

    @Override
    public Slot format() {
        return slot;
    }

    @Override
    protected ObjectNode decode() {
        return ProtobufReader.readEntries(data(), offset(), length(), slot, depth);
    }
}
