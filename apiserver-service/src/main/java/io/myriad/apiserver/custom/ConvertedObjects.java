package io.myriad.apiserver.custom;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.cache.Caches;
import io.myriad.api.codec.JsonWriter;

/**
 * The results of all conversion webhooks, as JSON. Unlike Caffeine's, this cache drops the least recently used entry, so
 * a list finds the results that it has just prepared. Thread-safe.
 */
public final class ConvertedObjects {
    /** The approximate size of an entry without its JSON. */
    private static final int ENTRY_BYTES = 300;

    private record Key(ConversionWebhook webhook, String uid, String resourceVersion, String apiVersion) {
        static Key of(ConversionWebhook webhook, ObjectNode object, GroupVersionKind to) {
            JsonNode metadata = object.path("metadata");
            return new Key(webhook, metadata.path("uid").asString(""), metadata.path("resourceVersion").asString(""),
                    to.apiVersion());
        }
    }

    private final long maxBytes;
    private final Cache<Key, byte[]> cache;

    ConvertedObjects(long maxBytes) {
        this.maxBytes = maxBytes;
        this.cache = CacheBuilder.newBuilder().concurrencyLevel(1).expireAfterAccess(Caches.IDLE_LIMIT)
                .maximumWeight(maxBytes).<Key, byte[]>weigher((_, json) -> weight(json.length)).build();
    }

    static int weight(int jsonBytes) {
        return jsonBytes + ENTRY_BYTES;
    }

    /** An object that was just written may not have its resource version yet. */
    static boolean isCacheable(ObjectNode object) {
        JsonNode metadata = object.path("metadata");
        String version = metadata.path("resourceVersion").asString("");
        return !metadata.path("uid").asString("").isEmpty() && !version.isEmpty() && !version.equals("0");
    }

    /** Returns the weight of the objects that one list may prepare. Their converted forms may be larger. */
    long maxListBytes() {
        return maxBytes / 4 * 3;
    }

    byte @Nullable [] find(ConversionWebhook webhook, ObjectNode object, GroupVersionKind to) {
        return cache.getIfPresent(Key.of(webhook, object, to));
    }

    void keep(ConversionWebhook webhook, ObjectNode converted, GroupVersionKind to) {
        cache.put(Key.of(webhook, converted, to), JsonWriter.write(converted));
    }
}
