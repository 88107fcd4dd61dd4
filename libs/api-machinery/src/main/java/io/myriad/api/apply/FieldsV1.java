package io.myriad.api.apply;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.cache.BytesKey;
import io.myriad.api.cache.DirectMappedCache;
import io.myriad.api.cache.LruCache;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.EncodedJson;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;

/**
 * Converts between field sets and {@code fieldsV1} without building its tree, which is as large as the rest of an
 * object. The objects of one controller have the same managed fields, so parsed sets are cached. Thread-safe.
 */
final class FieldsV1 {
    private static final int SLOTS = 512;
    private static final int MAX_SMALL_BYTES = 2 << 10;
    /** The limit for the text of the larger cached sets: 2,000 templates with 8 GiB. Parsed sets take more. */
    private static final int LARGE_SETS_HEAP_DIVISOR = 512;
    private static final int LARGE_SETS_MIN_BYTES = 1 << 20;
    /** Deeper sets become ordinary trees, whose depth is checked before they are stored. */
    private static final int MAX_LAZY_DEPTH = 100;
    /** Many small sets contain a pod's IP address and occur only once. They must not evict those of templates. */
    private static final DirectMappedCache<FieldSet> SMALL = new DirectMappedCache<>(SLOTS);
    private static final LruCache<BytesKey, FieldSet> LARGE = LruCache.withPartOfHeap(LARGE_SETS_HEAP_DIVISOR,
            LARGE_SETS_MIN_BYTES);

    private FieldsV1() {}

    /** See {@link FieldSet#parse}. */
    static FieldSet parse(JsonNode fieldsV1) {
        if (!(JsonNodes.encoded(fieldsV1) instanceof EncodedJson text)) {
            return FieldSet.parse(fieldsV1);
        }
        if (text.length() <= MAX_SMALL_BYTES) {
            return SMALL.get(text.data(), text.offset(), text.offset() + text.length(), fieldsV1, FieldSet::parse);
        }
        BytesKey key = new BytesKey(text.data(), text.offset(), text.length());
        FieldSet set = LARGE.get(key);
        if (set == null) {
            set = FieldSet.parse(fieldsV1);
            LARGE.put(key.copy(), set, text.length());
        }
        return set;
    }

    /** Returns a tree that equals {@link FieldSet#toJson}. */
    static ObjectNode of(FieldSet set) {
        if (set.depth() > MAX_LAZY_DEPTH) {
            return set.toJson();
        }
        ByteArraySink out = new ByteArraySink(24 * set.size());
        write(set, false, out);
        return JsonNodes.lazy(new EncodedJson(out.array(), 0, out.size()));
    }

    private static void write(FieldSet set, boolean member, ByteArraySink out) {
        out.write('{');
        if (!set.isEmpty()) {
            if (member) {
                JsonWriter.writeName("", ".", out);
                write(FieldSet.EMPTY, false, out);
                out.write(',');
            }
            set.forEach((element, isMember, below) -> {
                if (element instanceof PathElement.Name field) {
                    JsonWriter.writeName("f:", field.name(), out);
                } else {
                    JsonWriter.writeName("", element.serialized(), out);
                }
                write(below, isMember, out);
                out.write(',');
            });
            out.size(out.size() - 1);
        }
        out.write('}');
    }
}
