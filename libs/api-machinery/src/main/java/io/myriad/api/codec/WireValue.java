package io.myriad.api.codec;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.WireLayout.Slot;
import io.myriad.api.value.Timestamps;

/**
 * A view of a protobuf value that is a scalar or a special form in JSON. Strings, numbers and timestamps are read in
 * place.
 */
final class WireValue extends DecodedView {
    private final Slot slot;
    private final byte[] data;
    private final int offset;
    private final int length;
    /** The value of a varint or fixed field. */
    private final long number;

    /** Creates a view of the reader's current field. */
    WireValue(Slot slot, byte[] data, WireReader wire) {
        this.slot = slot;
        this.data = data;
        this.offset = wire.offset();
        this.length = wire.length();
        this.number = wire.varint();
    }

    @Override
    TreeView decode() {
        return new TreeView(slot.value() == Field.WireType.MESSAGE
                ? ProtobufReader.readValue(data, offset, length, slot.messageType())
                : ProtobufReader.scalar(slot, data, offset, length, number));
    }

    /** Whether this is a zero value that protobuf encodes but JSON omits. */
    boolean isZero() {
        return switch (slot.value()) {
            case STRING, BYTES -> length == 0;
            case INT32, UINT32 -> (int) number == 0;
            case INT64, UINT64, BOOL -> number == 0;
            case DOUBLE -> Double.longBitsToDouble(number) == 0;
            case MESSAGE -> !isPresent() || ProtobufReader.isZero(tree());
        };
    }

    private boolean isTime() {
        return slot.value() == Field.WireType.MESSAGE && slot.messageType().form() == ObjectType.Form.TIME;
    }

    private long seconds() {
        long seconds = 0;
        WireReader wire = new WireReader(data, offset, length);
        while (wire.next()) {
            if (wire.fieldNumber() == 1) {
                seconds = wire.number();
            }
        }
        return seconds;
    }

    @Override
    public boolean isPresent() {
        return isTime()
                ? length > 0 && seconds() != Timestamps.ZERO_SECONDS
                : slot.value() != Field.WireType.MESSAGE || decoded().isPresent();
    }

    @Override
    public String text() {
        return slot.value() == Field.WireType.STRING ? JsonText.decode(data, offset, length) : decoded().text();
    }

    @Override
    public long integer() {
        return switch (slot.value()) {
            case INT32 -> (int) number;
            case INT64 -> number;
            default -> decoded().integer();
        };
    }

    @Override
    public boolean flag(boolean defaultValue) {
        return slot.value() == Field.WireType.BOOL ? number != 0 : decoded().flag(defaultValue);
    }

    @Override
    public @Nullable Instant time() {
        if (!isTime()) {
            return decoded().time();
        }
        return isPresent() ? Timestamps.ofSeconds(seconds()) : null;
    }

    @Override
    public ObjectView at(String name) {
        return decoded().at(name);
    }
}
