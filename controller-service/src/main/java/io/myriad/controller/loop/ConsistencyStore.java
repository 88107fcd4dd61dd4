package io.myriad.controller.loop;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.informer.Informer;

/**
 * Remembers the resourceVersions that a controller has written, so that it does not act on a cache that lacks its own
 * writes (upstream's KEP-5647). Thread-safe; one worker per key.
 */
public final class ConsistencyStore<K> {
    private final Map<K, Map<Informer<?>, Informer.Write>> writes = new ConcurrentHashMap<>();

    private record Doubt(Informer<?> informer, Supplier<List<ObjectNode>> lookup) {}

    private final Map<K, Doubt> doubts = new ConcurrentHashMap<>();

    /**
     * Records a write whose outcome is unknown.
     *
     * @param lookup reads the objects that it may have written from the API server
     */
    public void mayHaveWritten(K key, Informer<?> informer, Supplier<List<ObjectNode>> lookup) {
        doubts.put(key, new Doubt(informer, lookup));
    }

    /** Records a write for a key. {@code answer} is the returned object, which the given informer watches. */
    public void wrote(K key, Informer<?> informer, ObjectNode answer) {
        long version;
        try {
            version = Long.parseLong(answer.path("metadata").path("resourceVersion").asString("0"));
        } catch (NumberFormatException e) {
            return; // a Status instead of an object; the next watch event covers it
        }
        writes.compute(key, (any, known) -> {
            Map<Informer<?>, Informer.Write> versions = known == null ? new HashMap<>(2) : known;
            versions.merge(informer, informer.write(version), Informer.Write::later);
            return versions;
        });
    }

    /**
     * Whether the informers have observed all writes for a key. Drops the observed ones. After a write whose outcome is
     * unknown it asks the API server, and throws if that fails.
     */
    public boolean seen(K key) {
        Doubt doubt = doubts.get(key);
        if (doubt != null) {
            doubt.lookup.get().forEach(object -> wrote(key, doubt.informer, object));
            doubts.remove(key);
        }
        Map<Informer<?>, Informer.Write> left = writes.computeIfPresent(key, (any, versions) -> {
            versions.entrySet().removeIf(entry -> entry.getKey().hasCached(entry.getValue()));
            return versions.isEmpty() ? null : versions;
        });
        return left == null;
    }

    /** Drops the writes recorded for a deleted key. */
    public void forget(K key) {
        writes.remove(key);
        doubts.remove(key);
    }
}
