package io.myriad.apiserver.storage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.cache.Caches;
import io.myriad.api.selector.LabelSelector;

/**
 * Reads single objects for authentication, authorization and admission. Reads are served from the watch cache and may
 * be slightly stale unless stated otherwise. A read that could return an unreadable object throws
 * {@link StorageStatus.UnreadableException}. Thread-safe; may block.
 */
public interface ObjectLookup {
    /** Remembers what a reader takes from each version of an object, so that polling decodes only what has changed. Thread-safe. */
    final class Summaries<T> {
        /** Above the number of pods in the largest cluster. */
        private static final int MAX_OBJECTS = 1_000_000;

        private final Function<ObjectNode, T> reader;
        private final Cache<CachedObject, T> known = Caches.withWeakKeys(MAX_OBJECTS);

        /** @param reader must not keep the object, which refers to all of its bytes */
        public Summaries(Function<ObjectNode, T> reader) {
            this.reader = reader;
        }

        /** Returns the summary of a decoded object, without remembering it. */
        T of(ObjectNode object) {
            return reader.apply(object);
        }

        /** Returns the summary of a version in the watch cache, which is decoded only if it is new. */
        public T of(CachedObject object, Function<CachedObject, ObjectNode> decoder) {
            T summary = known.getIfPresent(object);
            if (summary == null) {
                summary = reader.apply(decoder.apply(object));
                known.put(object, summary);
            }
            return summary;
        }
    }

    /** Returns the decoded object from the watch cache, or null if it is absent. */
    @Nullable
    ObjectNode cached(GroupVersionResource resource, String namespace, String name);

    /** Returns the object from a consistent read, or null if it does not exist. */
    @Nullable
    ObjectNode current(GroupVersionResource resource, String namespace, String name);

    /**
     * Returns the cached objects in a namespace that match a field selector.
     *
     * @param namespace empty for all namespaces
     * @param field a selectable field of the kind, or empty to match every object
     * @param value the value to match
     */
    List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value);

    /** Like {@link #select}, but leaves out unreadable objects. Only for callers that conclude nothing from an absence. */
    default List<ObjectNode> selectReadable(GroupVersionResource resource, String namespace, String field,
            String value) {
        return select(resource, namespace, field, value);
    }

    /** Returns the summary of a cached object, or null if it is absent. */
    default <T> @Nullable T summary(GroupVersionResource resource, String namespace, String name,
            Summaries<T> summaries) {
        ObjectNode object = cached(resource, namespace, name);
        return object == null ? null : summaries.of(object);
    }

    /** Returns the summaries of the cached objects that match a selector, in all namespaces if none is given. */
    default <T> List<T> summaries(GroupVersionResource resource, String namespace, LabelSelector selector,
            Summaries<T> summaries) {
        return select(resource, namespace, "", "").stream().filter(object -> selector.matches(labels(object)))
                .map(summaries::of).toList();
    }

    /** Returns the labels of a decoded object. */
    static Map<String, String> labels(ObjectNode object) {
        Map<String, String> labels = new HashMap<>();
        object.path("metadata").path("labels").forEachEntry((key, value) -> labels.put(key, value.asString("")));
        return labels;
    }
}
