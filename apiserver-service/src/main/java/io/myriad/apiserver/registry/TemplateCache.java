package io.myriad.apiserver.registry;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.cache.BytesKey;
import io.myriad.api.cache.LruCache;
import io.myriad.api.value.Timestamps;

/**
 * Shares decoding, defaults and managed fields among the pods that a controller creates from one template. Their
 * requests are equal, so the results differ only in the time that the managed fields record. Templates stay encoded, so
 * each object decodes and encodes only the parts that admission and validation need. Thread-safe.
 *
 * <p>The least recently used entry is evicted; eviction by frequency would keep the templates of finished rollouts.
 */
final class TemplateCache {
    /** The limit holds at least 200 templates of production-sized pods, and 2,000 with a heap of 10 GiB. */
    private static final int HEAP_DIVISOR = 256;
    private static final int MIN_BYTES = 4 << 20;
    private static final int MAX_BODY_BYTES = 128 << 10;

    /** Everything that determines a new object before admission, apart from the time. */
    record Key(BytesKey body, String mediaType, GroupVersionKind kind, String namespace, String manager,
            FieldValidation fieldValidation) {}

    private final LruCache<Key, byte[]> templates = LruCache.withPartOfHeap(HEAP_DIVISOR, MIN_BYTES);
    private final Writes writes;

    TemplateCache(Writes writes) {
        this.writes = writes;
    }

    /** Returns the key of a request, or null if it is not cached. Other kinds' defaults may depend on the time. */
    static @Nullable Key key(ServedResource resource, RequestBody body, WriteRequest request) {
        byte[] bytes = body.bytes();
        return resource.groupResource().equals("pods") && resource.form().servesStoredProtobuf()
                && bytes.length <= MAX_BODY_BYTES
                        ? new Key(new BytesKey(bytes, 0, bytes.length), body.mediaType(), resource.kind(),
                                request.namespace(),
                                request.manager(), request.fieldValidation())
                        : null;
    }

    /** Whether a decoded body looks like one of many from a controller, whose managed fields will have one entry. */
    static boolean isTemplate(ObjectNode sent) {
        Metadata metadata = Metadata.of(sent);
        return metadata.name().isEmpty() && metadata.node().has("ownerReferences")
                && !metadata.node().has("managedFields");
    }

    /** Returns a new object with its defaults and managed fields, or null if the template is unknown. */
    @Nullable
    ObjectNode instantiate(ServedResource resource, Key key) {
        byte[] template = templates.get(key);
        if (template == null) {
            return null;
        }
        ObjectNode object = resource.form().decodeLazily(template);
        if (object.path("metadata").path("managedFields").path(0) instanceof ObjectNode entry) {
            entry.put("time", Timestamps.format(writes.now()));
        }
        return object;
    }

    /** @param template the encoded object with its defaults and managed fields, before admission */
    void add(Key key, RequestBody body, byte[] template) {
        templates.put(key, template, (long) body.bytes().length + key.mediaType.length() + template.length);
    }
}
