package io.myriad.api.codec;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BiConsumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.WireLayout.Cardinality;
import io.myriad.api.schema.WireLayout.Slot;
import io.myriad.api.tree.JsonNodes;

/** A view of a protobuf list or map: the repeated field with one number in the enclosing message. */
final class WireListView extends ObjectView {
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private final byte[] data;
    private final int offset;
    private final int length;
    private final Slot slot;

    WireListView(byte[] data, int offset, int length, Slot slot) {
        this.data = data;
        this.offset = offset;
        this.length = length;
        this.slot = slot;
    }

    @Override
    public ObjectView at(String name) {
        ObjectView found = TreeView.ABSENT;
        if (slot.cardinality() == Cardinality.MAP) {
            WireReader wire = new WireReader(data, offset, length);
            while (toNext(wire)) {
                if (key(wire).equals(name)) {
                    found = entryValue(wire);
                }
            }
        }
        return found;
    }

    private boolean toNext(WireReader wire) {
        while (wire.next()) {
            if (wire.fieldNumber() == slot.number()) {
                return true;
            }
        }
        return false;
    }

    private String key(WireReader entry) {
        long place = WireReader.locate(data, entry.offset(), entry.length(), KEY);
        return place < 0 ? "" : JsonText.decode(data, (int) (place >>> 32), (int) place);
    }

    private ObjectView entryValue(WireReader entry) {
        ObjectView value = null;
        WireReader wire = entry.message();
        while (wire.next()) {
            if (wire.fieldNumber() == VALUE) {
                value = WireView.value(slot, data, wire);
            }
        }
        return value == null ? new TreeView(ProtobufReader.emptyEntry(slot)) : value;
    }

    private ObjectView value(WireReader wire) {
        return slot.cardinality() == Cardinality.MAP ? entryValue(wire) : WireView.value(slot, data, wire);
    }

    @Override
    public Iterator<ObjectView> iterator() {
        WireReader wire = new WireReader(data, offset, length);
        return new Iterator<>() {
            private boolean more = toNext(wire);

            @Override
            public boolean hasNext() {
                return more;
            }

            @Override
            public ObjectView next() {
                if (!more) {
                    throw new NoSuchElementException();
                }
                ObjectView element = value(wire);
                more = toNext(wire);
                return element;
            }
        };
    }

    @Override
    public void entries(BiConsumer<String, ObjectView> visitor) {
        WireReader wire = new WireReader(data, offset, length);
        while (slot.cardinality() == Cardinality.MAP && toNext(wire)) {
            visitor.accept(key(wire), entryValue(wire));
        }
    }

    @Override
    public int size() {
        int size = 0;
        WireReader wire = new WireReader(data, offset, length);
        while (toNext(wire)) {
            size++;
        }
        return size;
    }

    @Override
    public JsonNode tree() {
        if (slot.cardinality() == Cardinality.MAP) {
            ObjectNode map = JsonNodes.FACTORY.objectNode();
            entries((key, value) -> map.set(key, value.tree()));
            return map;
        }
        ArrayNode list = JsonNodes.FACTORY.arrayNode();
        forEach(element -> list.add(element.tree()));
        return list;
    }
}
