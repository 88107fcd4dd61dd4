package io.myriad.api.codec;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.ObjectType;

/**
 * What a reader makes of a part of objects. Objects with the same part share one value, and only the first of them is
 * decoded: the pods of a controller differ in few fields. Those used last are kept. Thread-safe.
 */
public final class SharedParts<T> {
    /** Encoded parts that are kept. */
    private static final int KEPT_BYTES_MAX = 8 << 20;

    private final ObjectType type;
    private final FieldMask part;
    private final Function<JsonNode, T> reader;
    private final Map<Part, T> kept = new LinkedHashMap<>(16, 0.75f, true);
    private int keptBytes;
    /** Where parts are cut to: nearly all are known already. Guarded by {@link #kept}. */
    private final ByteArraySink scratch = new ByteArraySink();

    /** The beginning of an array. */
    private record Part(byte[] bytes, int length, int hash) {
        static Part of(ByteArraySink sink) {
            CRC32C hash = new CRC32C();
            hash.update(sink.array(), 0, sink.size());
            return new Part(sink.array(), sink.size(), (int) hash.getValue());
        }

        Part copy() {
            return new Part(Arrays.copyOf(bytes, length), length, hash);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Part part && Arrays.equals(bytes, 0, length, part.bytes, 0, part.length);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /**
     * Shares what a reader makes.
     *
     * @param type the type of the objects
     * @param part all that the reader looks at
     * @param reader gets an object with at least that
     */
    public SharedParts(ObjectType type, FieldMask part, Function<JsonNode, T> reader) {
        this.type = type;
        this.part = part;
        this.reader = reader;
    }

    /** The value of an object. */
    public T of(ObjectBytes object) {
        if (object.isJson()) {
            return reader.apply(object.view(type).tree());
        }
        Part own;
        synchronized (kept) {
            scratch.size(0);
            part.cut(object, scratch);
            Part cut = Part.of(scratch);
            T known = kept.get(cut);
            if (known != null) {
                return known;
            }
            own = cut.copy();
        }
        T made = reader.apply(ProtobufReader.read(own.bytes, 0, own.bytes.length, type));
        return keep(own, made);
    }

    private T keep(Part own, T made) {
        synchronized (kept) {
            T known = kept.putIfAbsent(own, made);
            if (known != null) {
                return known;
            }
            keptBytes += own.bytes.length;
            for (Iterator<Part> eldest = kept.keySet().iterator(); keptBytes > KEPT_BYTES_MAX; eldest.remove()) {
                keptBytes -= eldest.next().bytes.length;
            }
            return made;
        }
    }
}
