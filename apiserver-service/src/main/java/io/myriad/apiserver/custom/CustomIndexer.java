package io.myriad.apiserver.custom;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.google.common.base.Suppliers;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.cache.BytesKey;
import io.myriad.api.cache.LruCache;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.custom.CustomSchema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.JsonIndexer;

/**
 * Indexes the objects of a custom resource. Objects from the store are pruned and defaulted with the current schema
 * when they arrive, so that objects written before a default was added are served as if they had been written now.
 */
final class CustomIndexer implements Indexer {
    private static final int RECENT_BYTES = 2 << 20;
    /** Each write arrives twice within moments: as the response of the store, and through the watch. */
    private static final LruCache<Version, Supplier<byte[]>> RECENT = new LruCache<>(RECENT_BYTES);

    /** @param indexer identifies the indexer without retaining its schema */
    private record Version(Object indexer, long resourceVersion, BytesKey stored) {}

    private final Object id = new Object();
    private final CustomSchema schema;
    private final GroupVersionKind kind;
    private final JsonIndexer indexer;
    private final Map<String, ConvertedField> convertedFields;
    private final boolean asStored;

    /**
     * @param schema the schema of the storage version
     * @param kind the kind in the storage version
     * @param selectableFields field selector keys and their paths in the schema
     * @param convertedFields the selectable fields that require webhook conversion, by key
     * @param asStored whether objects keep the version in which they were stored, because only a webhook can convert
     *         them
     */
    CustomIndexer(CustomSchema schema, GroupVersionKind kind, Map<String, List<String>> selectableFields,
            Map<String, ConvertedField> convertedFields, boolean asStored) {
        this.asStored = asStored;
        this.schema = schema;
        this.kind = kind;
        this.convertedFields = Map.copyOf(convertedFields);
        this.indexer = new JsonIndexer(schema.type(), selectableFields);
    }

    @Override
    public Iterable<String> selectableFields() {
        return indexer.selectableFields();
    }

    @Override
    public String ownField(CachedObject object, String field) {
        ConvertedField converted = convertedFields.get(field);
        return converted == null ? indexer.ownField(object, field) : converted.value(object);
    }

    @Override
    public boolean blocks(String field) {
        return convertedFields.containsKey(field);
    }

    @Override
    public void labels(CachedObject object, LabelVisitor visitor) {
        indexer.labels(object, visitor);
    }

    @Override
    public @Nullable String label(CachedObject object, String key) {
        return indexer.label(object, key);
    }

    @Override
    public byte[] withResourceVersion(byte[] data, int offset, int length, long resourceVersion) {
        BytesKey stored = new BytesKey(data, offset, length);
        Supplier<byte[]> served;
        synchronized (RECENT) {
            served = RECENT.get(new Version(id, resourceVersion, stored));
            if (served == null) {
                byte[] copy = Arrays.copyOfRange(data, offset, offset + length);
                served = Suppliers.memoize(() -> normalize(copy, resourceVersion));
                RECENT.put(new Version(id, resourceVersion, new BytesKey(copy, 0, length)), served, 2L * length);
            }
        }
        return served.get();
    }

    private byte[] normalize(byte[] stored, long resourceVersion) {
        ObjectNode object = JsonReader.read(stored, null).object();
        if (!asStored) {
            object.put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
            schema.conformStored(object);
        }
        object.withObjectProperty("metadata").put("resourceVersion", Long.toString(resourceVersion));
        sort(object);
        return JsonWriter.write(object);
    }

    /** Sorts fields by name, as Go serializes maps, so that equal objects have equal JSON. */
    private static void sort(JsonNode node) {
        if (JsonNodes.encoded(node) != null) {
            return; // The reader leaves only sorted objects encoded.
        }
        if (node instanceof ObjectNode object && object.size() > 1 && !isSorted(object)) {
            List<Map.Entry<String, JsonNode>> fields = new ArrayList<>(object.size());
            object.forEachEntry((name, value) -> fields.add(Map.entry(name, value)));
            fields.sort(Map.Entry.comparingByKey());
            object.removeAll();
            fields.forEach(field -> object.set(field.getKey(), field.getValue()));
        }
        if (node.isContainer() && !node.isEmpty()) {
            node.forEach(CustomIndexer::sort);
        }
    }

    private static boolean isSorted(ObjectNode object) {
        String before = "";
        for (String name : object.propertyNames()) {
            if (name.compareTo(before) < 0) {
                return false;
            }
            before = name;
        }
        return true;
    }
}
