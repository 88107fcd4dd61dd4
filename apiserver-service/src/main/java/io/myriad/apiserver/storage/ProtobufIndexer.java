package io.myriad.apiserver.storage;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.ResourceVersionSplice;
import io.myriad.api.codec.WireReader;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;

/**
 * Extracts labels and indexed fields from objects stored as protobuf, by field number. Allocates only the strings
 * that it returns.
 */
public final class ProtobufIndexer implements Indexer {
    /** Separates a path from its fallback path, which is used if the first yields an empty string. */
    public static final String OR = "|";
    private static final int MAP_KEY = 1;
    private static final int MAP_VALUE = 2;
    private static final int KEY_TAG = Protobuf.lengthDelimitedTag(MAP_KEY);

    /**
     * A selectable scalar field.
     *
     * @param path the protobuf field numbers that lead to it
     * @param type determines the value of an absent field in a field selector
     * @param fallback the field to use if this one is an empty string
     * @param latest the value that was last read from a delta
     */
    private record Selectable(int[] path, Field.WireType type, @Nullable Selectable fallback,
            AtomicReference<DeltaObject.@Nullable FieldValue> latest) {}

    private final Map<String, @Nullable Selectable> selectable = new LinkedHashMap<>();
    private final List<String> selectableNames;
    private final int labels;

    /**
     * @param type the type of the kind
     * @param selectableFields field selector keys and their paths through structs, without {@code metadata.name} and
     *         {@code metadata.namespace}. A non-scalar field ({@code status.podIPs}) reads as empty, as upstream. A
     *         fallback path may follow after {@link #OR}
     * @throws IllegalArgumentException if a path does not exist in the type
     */
    public ProtobufIndexer(ObjectType type, Map<String, List<String>> selectableFields) {
        ObjectType meta = structure(type, "metadata");
        this.labels = number(meta, "labels");
        selectableFields.forEach((name, path) -> selectable.put(name, selectable(type, path)));
        List<String> names = new ArrayList<>(List.of(NAME, NAMESPACE));
        names.addAll(selectable.keySet());
        this.selectableNames = List.copyOf(names);
    }

    private static @Nullable Selectable selectable(ObjectType type, List<String> path) {
        int or = path.indexOf(OR);
        return or < 0
                ? selectable(type, path, null)
                : selectable(type, path.subList(0, or), selectable(type, path.subList(or + 1, path.size()), null));
    }

    private static @Nullable Selectable selectable(ObjectType type, List<String> path,
            @Nullable Selectable fallback) {
        List<Integer> numbers = new ArrayList<>();
        ObjectType at = type;
        for (int i = 0; i < path.size() - 1; i++) {
            addNumbers(numbers, at, path.get(i));
            at = structure(at, path.get(i));
        }
        Field last = addNumbers(numbers, at, path.getLast());
        Field.Wire wire = last.wire();
        if (wire == null || wire.type() == Field.WireType.MESSAGE || !(last.shape() instanceof Shape.Scalar)) {
            return null;
        }
        return new Selectable(numbers.stream().mapToInt(Integer::intValue).toArray(), wire.type(), fallback,
                new AtomicReference<>());
    }

    private static Field addNumbers(List<Integer> numbers, ObjectType type, String name) {
        Field field = type.field(name);
        Field.Wire wire = field == null ? null : field.wire();
        if (field == null || wire == null) {
            throw new IllegalArgumentException(type + " has no field " + name + " in protobuf");
        }
        for (int via : wire.via()) {
            numbers.add(via);
        }
        numbers.add(wire.number());
        return field;
    }

    private static int number(ObjectType type, String name) {
        List<Integer> numbers = new ArrayList<>();
        addNumbers(numbers, type, name);
        return numbers.getLast();
    }

    private static ObjectType structure(ObjectType type, String name) {
        Field field = type.field(name);
        if (field == null || !(field.shape() instanceof Shape.Structure structure)) {
            throw new IllegalArgumentException(type + " has no structure " + name);
        }
        return structure.type();
    }

    @Override
    public List<String> selectableFields() {
        return selectableNames;
    }

    @Override
    public String ownField(CachedObject object, String name) {
        Selectable field = selectable.get(name);
        String value = field == null ? "" : value(object, field);
        return field != null && field.fallback() != null && value.isEmpty()
                ? value(object, field.fallback())
                : value;
    }

    private static String value(CachedObject object, Selectable field) {
        if (!(object instanceof DeltaObject delta)) {
            return valueInBytes(object, field);
        }
        if (delta.remembered() instanceof DeltaObject.FieldValue known && known.field() == field) {
            return known.value();
        }
        String value = valueInDelta(delta, field);
        // Only a value that objects share is remembered, so that this takes no memory.
        if (field.latest().getOpaque() instanceof DeltaObject.FieldValue latest && latest.value().equals(value)) {
            delta.remember(latest);
        } else {
            field.latest().setOpaque(new DeltaObject.FieldValue(field, value));
        }
        return value;
    }

    private static String valueInDelta(DeltaObject delta, Selectable field) {
        byte[] found = delta.field(field.path());
        if (found == null) {
            return valueInBytes(delta, field);
        }
        WireReader reader = new WireReader(found);
        return reader.next() ? text(found, reader, field.type()) : absent(field.type());
    }

    private static String valueInBytes(CachedObject object, Selectable field) {
        int[] path = field.path();
        byte[] data = object.bytes();
        int offset = 0;
        int length = data.length;
        for (int depth = 0; depth < path.length - 1; depth++) {
            WireReader reader = new WireReader(data, offset, length);
            length = -1;
            while (length < 0 && reader.next()) {
                if (reader.fieldNumber() == path[depth] && reader.wireType() == WireReader.LENGTH_DELIMITED) {
                    offset = reader.offset();
                    length = reader.length();
                }
            }
            if (length < 0) {
                return absent(field.type());
            }
        }
        WireReader reader = new WireReader(data, offset, length);
        while (reader.next()) {
            if (reader.fieldNumber() == path[path.length - 1]) {
                return text(data, reader, field.type());
            }
        }
        return absent(field.type());
    }

    private static String text(byte[] data, WireReader at, Field.WireType type) {
        return switch (type) {
            case STRING, BYTES -> new String(data, at.offset(), at.length(), StandardCharsets.UTF_8);
            case BOOL -> Boolean.toString(at.varint() != 0);
            case INT32, INT64, UINT32 -> Long.toString(at.varint());
            case UINT64 -> Long.toUnsignedString(at.varint());
            case DOUBLE -> Double.toString(Double.longBitsToDouble(at.varint()));
            case MESSAGE -> throw new IllegalStateException("not a scalar field");
        };
    }

    private static String absent(Field.WireType type) {
        return switch (type) {
            case STRING, BYTES, MESSAGE -> "";
            case BOOL -> "false";
            case INT32, INT64, UINT32, UINT64, DOUBLE -> "0";
        };
    }

    @Override
    public void labels(CachedObject object, LabelVisitor visitor) {
        WireReader meta = ProtobufMetadata.fields(object);
        while (meta != null && meta.next()) {
            if (meta.fieldNumber() == labels) {
                visitor.label(entryText(meta, MAP_KEY), entryText(meta, MAP_VALUE));
            }
        }
    }

    @Override
    public @Nullable String label(CachedObject object, String key) {
        WireReader meta = ProtobufMetadata.fields(object);
        while (meta != null && meta.next()) {
            if (meta.fieldNumber() == labels && mayHaveKey(meta, key)) {
                WireReader entry = meta.message();
                while (entry.next()) {
                    if (entry.fieldNumber() == MAP_KEY && equals(entry.array(), entry.offset(), entry.length(), key)) {
                        return entryText(meta, MAP_VALUE);
                    }
                }
            }
        }
        return null;
    }

    /** Rules out most entries of a map by their first two bytes, which are the tag and the length of the key. */
    private static boolean mayHaveKey(WireReader entry, String key) {
        byte[] data = entry.array();
        int at = entry.offset();
        return entry.length() < 2 || data[at] != KEY_TAG || data[at + 1] < 0 || data[at + 1] == key.length();
    }

    private static String entryText(WireReader at, int part) {
        WireReader entry = at.message();
        while (entry.next()) {
            if (entry.fieldNumber() == part) {
                return new String(entry.array(), entry.offset(), entry.length(), StandardCharsets.UTF_8);
            }
        }
        return "";
    }

    /** Compares bytes with a string without decoding them; label keys are ASCII. */
    private static boolean equals(byte[] data, int offset, int length, String text) {
        if (length != text.length()) {
            return false;
        }
        for (int i = length - 1; i >= 0; i--) {
            if (data[offset + i] != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public byte[] withResourceVersion(byte[] data, int offset, int length, long resourceVersion) {
        return ResourceVersionSplice.protobuf(data, offset, length, resourceVersion);
    }
}
