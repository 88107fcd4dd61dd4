package io.myriad.api.codec.projection;

import java.util.Arrays;
import java.util.function.Function;
import java.util.zip.CRC32C;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.schema.ObjectType;

/**
 * Caches a value that is derived from some fields of an object. Objects that are equal in these fields, such as the
 * pods of one controller, share the value, and only the first is decoded. Its size is bounded.
 * Thread-safe.
 */
public final class SharedParts<T> {
    /**
     * Maximum total size of the cache keys (encoded fields). With a heap of 1 GiB, it holds the specs of thousands of
     * large pod templates, and at most those of about 25,000. Pods that are listed by node miss a smaller cache nearly always.
     */
    private static final long KEPT_BYTES_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / 32, 8 << 20, 192 << 20);

    private final ObjectType type;
    private final FieldMask part;
    private final Function<JsonNode, T> reader;
    private final Cache<Part, T> kept = Caches.withMaximumWeight(KEPT_BYTES_MAX, (key, value) -> key.length);
    /** Reusable buffer for the cache key, since nearly all lookups are hits. Guarded by itself. */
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
        synchronized (scratch) {
            scratch.size(0);
            part.cut(object, scratch);
            Part cut = Part.of(scratch);
            T known = kept.getIfPresent(cut);
            if (known != null) {
                return known;
            }
            own = cut.copy();
        }
        T made = reader.apply(ProtobufReader.read(own.bytes, 0, own.bytes.length, type));
        return kept.get(own, absent -> made);
    }
}
