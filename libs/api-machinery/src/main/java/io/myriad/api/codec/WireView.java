package io.myriad.api.codec;

import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.DirectMappedCache;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.WireLayout;
import io.myriad.api.schema.WireLayout.Cardinality;
import io.myriad.api.schema.WireLayout.Slot;

/** A view of a protobuf message. The first access locates all fields; only accessed fields are decoded. */
public final class WireView extends ObjectView {
    /** Bounds the memory of a cache of messages. */
    private static final int MAX_SHARED_BYTES = 1 << 10;

    private final byte[] data;
    private final int offset;
    private final int length;
    private final ObjectType type;
    /**
     * For each slot, the start offset of its first occurrence and the end offset of its last; zeros if it is absent.
     */
    private int @Nullable [] spans;

    public WireView(byte[] data, int offset, int length, ObjectType type) {
        this.data = data;
        this.offset = offset;
        this.length = length;
        this.type = type;
    }

    @Override
    public ObjectView at(String name) {
        Field field = type.field(name);
        Field.Wire wire = field == null ? null : field.wire();
        if (wire == null) {
            return TreeView.ABSENT;
        }
        WireLayout layout = type.layout();
        int[] known = spans(layout);
        int[] via = wire.via();
        int index = layout.index(via.length == 0 ? wire.number() : via[0]);
        int from = known[2 * index];
        int size = known[2 * index + 1] - from;
        for (int embedded : via) {
            long place = WireReader.locate(data, from, size, embedded);
            from = place < 0 ? 0 : (int) (place >>> 32);
            size = place < 0 ? 0 : (int) place;
            layout = layout.slot(layout.index(embedded)).inlineLayout();
        }
        return field(layout.slot(layout.index(wire.number())), from, size);
    }

    private int[] spans(WireLayout layout) {
        int[] known = spans;
        if (known == null) {
            known = new int[2 * layout.size()];
            WireReader wire = new WireReader(data, offset, length);
            while (wire.next()) {
                int index = layout.index(wire.fieldNumber());
                if (index >= 0) {
                    if (known[2 * index + 1] == 0) {
                        known[2 * index] = wire.fieldOffset();
                    }
                    known[2 * index + 1] = wire.end();
                }
            }
            spans = known;
        }
        return known;
    }

    private ObjectView field(Slot slot, int from, int size) {
        if (size == 0 && !slot.keptWhenAbsent()) {
            return TreeView.ABSENT;
        }
        ObjectView found = null;
        WireReader wire = new WireReader(data, from, size);
        while (wire.next()) {
            if (wire.fieldNumber() == slot.number()) {
                if (slot.cardinality() != Cardinality.SINGLE) {
                    return new WireListView(data, from, size, slot);
                }
                found = slot.leftOutWhenZero() && wire.length() == 0 ? TreeView.ABSENT : value(slot, data, wire);
            }
        }
        if (found == null) {
            return slot.keptWhenAbsent() ? new TreeView(ProtobufReader.absent(slot)) : TreeView.ABSENT;
        }
        return slot.leftOutWhenZero() && found instanceof WireValue value && value.isZero() ? TreeView.ABSENT : found;
    }

    /** Returns a view of the reader's current value: a field, a list element, or the value of a map entry. */
    static ObjectView value(Slot slot, byte[] data, WireReader wire) {
        wire.require(ProtobufReader.valueWireType(slot));
        return slot.value() == Field.WireType.MESSAGE && slot.messageType().form() == ObjectType.Form.OBJECT
                ? new WireView(data, wire.offset(), wire.length(), slot.messageType())
                : new WireValue(slot, data, wire);
    }

    @Override
    public Iterator<ObjectView> iterator() {
        return new TreeView(tree()).iterator();
    }

    @Override
    public void entries(BiConsumer<String, ObjectView> visitor) {
        new TreeView(tree()).entries(visitor);
    }

    @Override
    public <T> T shared(DirectMappedCache<T> recent, Function<ObjectView, T> reader) {
        return length > MAX_SHARED_BYTES ? reader.apply(this) : recent.get(data, offset, offset + length, this, reader);
    }

    @Override
    public int size() {
        return tree().size();
    }

    @Override
    public JsonNode tree() {
        return ProtobufReader.read(data, offset, length, type);
    }
}
