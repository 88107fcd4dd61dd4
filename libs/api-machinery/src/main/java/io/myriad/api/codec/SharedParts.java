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
 * Caches a value that is derived from some fields of an object. Objects that are equal in these fields, such as the
 * pods of one controller, share the value, and only the first is decoded. Least recently used values are evicted.
 * Thread-safe.
 */
public final class SharedParts<T> {
    /** Maximum total size of the cache keys (encoded fields). */
    private static final int KEPT_BYTES_MAX = 8 << 20;

    private final ObjectType type;
    private final FieldMask part;
    private final Function<JsonNode, T> reader;
    private final Map<Part, T> kept = new LinkedHashMap<>(16, 0.75f, true);
    private int keptBytes;
    /** Reusable buffer for the cache key, since nearly all lookups are hits. Guarded by {@link #kept}. */
    private final ByteArraySink scratch = new ByteArraySink();

    /** A cache key: the first {@code length} bytes of an array. */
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
     * Creates a cache.
     *
     * @param type the type of the objects
     * @param part all fields that the reader accesses
     * @param reader computes the value from an object that has at least these fields
     */
    public SharedParts(ObjectType type, FieldMask part, Function<JsonNode, T> reader) {
        this.type = type;
        this.part = part;
        this.reader = reader;
    }

    /** Returns the shared value for an object, computing it on a miss. */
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
