package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.WireLayout;

/**
 * The fields of a type that a reader looks at. {@link #cut} copies them out of an encoded object without decoding it.
 * Thread-safe.
 */
public final class FieldMask {
    /** Lengths are written with so many bytes, as they are known only behind the content. */
    private static final int LENGTH_BYTES = 5;

    private final Kept root = new Kept();

    /** What is kept of a value. */
    private static final class Kept {
        /** All of it; otherwise what the rest says. */
        private boolean whole;
        private @Nullable Kept[] fields = {};
        private byte[] beginning = {};

        private Kept field(int number) {
            if (number >= fields.length) {
                fields = Arrays.copyOf(fields, number + 1);
            }
            Kept known = fields[number];
            if (known == null) {
                known = new Kept();
                fields[number] = known;
            }
            return known;
        }

        /** The same, but for a field that is kept in another way. */
        private Kept field(int number, WireLayout layout) {
            for (int i = 0; whole && i < layout.size(); i++) {
                field(layout.slot(i).number()).whole = true;
            }
            whole = false;
            return field(number);
        }

        private void copy(byte[] data, int offset, int length, ByteArraySink out) {
            WireReader wire = new WireReader(data, offset, length);
            while (wire.next()) {
                Kept kept = wire.fieldNumber() < fields.length ? fields[wire.fieldNumber()] : null;
                if (kept == null) {
                    continue;
                }
                if (kept.whole || wire.wireType() != WireReader.LENGTH_DELIMITED) {
                    out.write(data, wire.fieldOffset(), wire.end() - wire.fieldOffset());
                    continue;
                }
                FieldSplice.varint(wire.fieldNumber() << 3 | WireReader.LENGTH_DELIMITED, out);
                int start = out.size() + LENGTH_BYTES;
                out.reserve(LENGTH_BYTES);
                out.size(start);
                if (kept.beginning.length == 0) {
                    kept.copy(data, wire.offset(), wire.length(), out);
                } else {
                    out.write(data, wire.offset(), kept.begins(data, wire) ? kept.beginning.length : wire.length());
                }
                writeLength(out.size() - start, out.array(), start - LENGTH_BYTES);
            }
        }

        private boolean begins(byte[] data, WireReader text) {
            return text.length() >= beginning.length && Arrays.equals(beginning, 0, beginning.length, data,
                    text.offset(), text.offset() + beginning.length);
        }

        private static void writeLength(int length, byte[] into, int offset) {
            for (int i = 0; i < LENGTH_BYTES; i++) {
                into[offset + i] = (byte) (length >>> 7 * i & 0x7f | (i < LENGTH_BYTES - 1 ? 0x80 : 0));
            }
        }
    }

    /**
     * Keeps these fields.
     *
     * @param type the type of the objects
     * @param paths names with dots between them, such as {@code spec.containers.image}; what is in the last one is kept as
     *            a whole
     * @param beginnings for paths of texts a beginning: of a text that has it, nothing else is kept
     * @throws IllegalArgumentException when there is no such field
     */
    public FieldMask(ObjectType type, List<String> paths, Map<String, String> beginnings) {
        for (String path : paths) {
            kept(type, path).whole = true;
        }
        beginnings.forEach((path, beginning) -> {
            Kept text = kept(type, path);
            text.whole = false;
            text.beginning = beginning.getBytes(StandardCharsets.UTF_8);
        });
    }

    private Kept kept(ObjectType type, String path) {
        Kept kept = root;
        ObjectType at = type;
        for (String name : path.split("\\.")) {
            Field field = at == null ? null : at.field(name);
            Field.Wire wire = field == null ? null : field.wire();
            if (at == null || wire == null) {
                throw new IllegalArgumentException(type + " has no field " + path);
            }
            WireLayout layout = at.layout();
            for (int embedded : wire.via()) {
                kept = kept.field(embedded, layout);
                layout = layout.slot(layout.index(embedded)).inlineLayout();
            }
            kept = kept.field(wire.number(), layout);
            at = layout.slot(layout.index(wire.number())).type();
        }
        return kept;
    }

    /** Writes a message with only the fields that are kept, of an object in protobuf. */
    void cut(ObjectBytes object, ByteArraySink out) {
        root.copy(object.bytes(), object.messageOffset(), object.messageLength(), out);
    }
}
