package io.myriad.apiserver.registry;

import com.github.benmanes.caffeine.cache.Cache;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.cache.Caches;
import io.myriad.api.codec.JsonWriter;

/**
 * Shares defaults and managed fields among the objects that a controller creates from one template. Their requests are
 * equal, so the result differs only in the second that the managed fields record. Thread-safe.
 */
final class TemplateCache {
    /** The limit for the encoded size of the cached objects. Their trees take about twenty times as much. */
    private static final int MAX_ENCODED_BYTES = 256 << 10;

    private record Template(GroupVersionKind kind, String manager, long second, ObjectNode sent, ObjectNode completed,
            int bytes) {}

    /** The last template for each {@code generateName}. */
    private final Cache<String, Template> templates = Caches.withMaximumWeight(MAX_ENCODED_BYTES,
            (prefix, template) -> template.bytes);
    private final Writes writes;

    TemplateCache(Writes writes) {
        this.writes = writes;
    }

    /** Returns a new object with its defaults and managed fields: the argument itself, or a tree that replaces it. */
    ObjectNode complete(ServedResource resource, ObjectNode sent, WriteRequest request) {
        Metadata metadata = Metadata.of(sent);
        if (resource.custom() || !metadata.name().isEmpty() || !metadata.node().has("ownerReferences")) {
            return compute(resource, sent, request);
        }
        long second = writes.now().getEpochSecond();
        Template known = templates.getIfPresent(metadata.generateName());
        if (known != null && known.second == second) {
            // If it differs, so will the next ones, like the pods of a DaemonSet: caching them would only cost time.
            return known.kind.equals(resource.kind()) && known.manager.equals(request.manager())
                    && known.sent.equals(sent)
                            ? known.completed.deepCopy()
                            : compute(resource, sent, request);
        }
        ObjectNode original = sent.deepCopy();
        compute(resource, sent, request);
        templates.put(metadata.generateName(), new Template(resource.kind(), request.manager(), second, original,
                sent.deepCopy(), JsonWriter.write(original).length));
        return sent;
    }

    private ObjectNode compute(ServedResource resource, ObjectNode object, WriteRequest request) {
        resource.applyDefaults(object);
        writes.ownership().recordUpdate(resource, null, object, request);
        return object;
    }
}
