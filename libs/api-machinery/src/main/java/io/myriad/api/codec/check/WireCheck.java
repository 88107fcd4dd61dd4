package io.myriad.api.codec.check;

import io.myriad.api.codec.CodecLimits;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.WireReader;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.WireLayout;

/**
 * Checks the structure of a protobuf message without decoding it: the lengths and wire types at all levels. It does not
 * look into scalars, such as quantities and embedded JSON.
 */
public final class WireCheck {
    private static final int MAP_VALUE = 2;

    private WireCheck() {}

    /** Throws a {@link MalformedException} unless the bytes have the structure of the type. */
    public static void require(byte[] data, int offset, int length, ObjectType type) {
        fields(data, offset, length, type.layout(), 0);
    }

    private static void fields(byte[] data, int offset, int length, WireLayout layout, int depth) {
        if (depth > CodecLimits.MAX_DEPTH) {
            throw MalformedException.tooDeep();
        }
        WireReader wire = new WireReader(data, offset, length);
        while (wire.next()) {
            int index = layout.index(wire.fieldNumber());
            if (index < 0) {
                continue;
            }
            WireLayout.Slot slot = layout.slot(index);
            wire.require(ProtobufReader.wireType(slot));
            switch (slot.cardinality()) {
                case INLINE -> fields(data, wire.offset(), wire.length(), slot.inlineLayout(), depth);
                case MAP -> entry(data, wire.offset(), wire.length(), slot, depth);
                case SINGLE, LIST -> value(data, wire.offset(), wire.length(), slot, depth);
            }
        }
    }

    private static void entry(byte[] data, int offset, int length, WireLayout.Slot slot, int depth) {
        WireReader wire = new WireReader(data, offset, length);
        while (wire.next()) {
            if (wire.fieldNumber() == MAP_VALUE) {
                wire.require(ProtobufReader.valueWireType(slot));
                value(data, wire.offset(), wire.length(), slot, depth);
            } else if (wire.fieldNumber() < MAP_VALUE) {
                wire.require(WireReader.LENGTH_DELIMITED);
            }
        }
    }

    private static void value(byte[] data, int offset, int length, WireLayout.Slot slot, int depth) {
        if (slot.value() != Field.WireType.MESSAGE || length == 0) {
            return;
        }
        if (slot.messageType().form() == ObjectType.Form.OBJECT) {
            fields(data, offset, length, slot.messageType().layout(), depth + 1);
        } else {
            var _ = WireReader.locate(data, offset, length, 1);
        }
    }
}
