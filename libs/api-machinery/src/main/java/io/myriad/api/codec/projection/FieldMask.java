package io.myriad.api.codec.projection;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.WireLayout;

/**
 * A projection onto the fields of a type that a reader needs. {@link #cut} copies them out of an encoded object without
 * decoding it. Thread-safe.
 */
public final class FieldMask {
    /** Length prefixes are padded to this many bytes, because they are filled in after the content. */
    private static final int LENGTH_BYTES = 5;

    private final Kept root = new Kept();

    /** A node of the mask: the parts of a value to keep. */
    private static final class Kept {
        /** Whether the whole value is kept. Otherwise the other fields select parts of it. */
        private boolean whole;
        private @Nullable Kept[] fields = {};
        private byte[] prefix = {};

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

        /**
         * Returns the mask of a child field. If this value was kept as a whole, it is first expanded to keep each field
         * separately.
         */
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
                Varints.write(wire.fieldNumber() << 3 | WireReader.LENGTH_DELIMITED, out);
                int start = out.size() + LENGTH_BYTES;
                out.reserve(LENGTH_BYTES);
                out.size(start);
                if (kept.prefix.length == 0) {
                    kept.copy(data, wire.offset(), wire.length(), out);
                } else {
                    out.write(data, wire.offset(), kept.begins(data, wire) ? kept.prefix.length : wire.length());
                }
                writeLength(out.size() - start, out.array(), start - LENGTH_BYTES);
            }
        }

        private boolean begins(byte[] data, WireReader text) {
            return text.length() >= prefix.length && Arrays.equals(prefix, 0, prefix.length, data,
                    text.offset(), text.offset() + prefix.length);
        }

        private static void writeLength(int length, byte[] into, int offset) {
            for (int i = 0; i < LENGTH_BYTES; i++) {
                into[offset + i] = (byte) (length >>> 7 * i & 0x7f | (i < LENGTH_BYTES - 1 ? 0x80 : 0));
            }
        }
    }

    /**
     * Creates a mask.
     *
     * @param type the type of the objects
     * @param paths dot-separated paths of the fields to keep, with all their children, such as
     *         {@code spec.containers.image}
     * @param prefixes prefixes by path of a string field; a value that starts with the prefix is truncated to it
     * @throws IllegalArgumentException if a field does not exist
     */
    public FieldMask(ObjectType type, List<String> paths, Map<String, String> prefixes) {
        for (String path : paths) {
            kept(type, path).whole = true;
        }
        prefixes.forEach((path, prefix) -> {
            Kept text = kept(type, path);
            text.whole = false;
            text.prefix = prefix.getBytes(StandardCharsets.UTF_8);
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

    /** Writes a protobuf message with only the masked fields of a protobuf-encoded object. */
    void cut(ObjectBytes object, ByteArraySink out) {
        root.copy(object.bytes(), object.messageOffset(), object.messageLength(), out);
    }
}
