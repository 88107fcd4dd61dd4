package io.myriad.apiserver.admission.plugin;

import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ReadBack;

/**
 * Updates the usage in the status of ResourceQuotas with optimistic concurrency, and remembers its own updates until
 * the watch has delivered them. Thread-safe.
 */
final class QuotaAccessor {
    /**
     * A version of a ResourceQuota.
     *
     * @param stored the stored version, which is the precondition of an update
     * @param object the decoded object; must not be modified
     */
    record Quota(CachedObject stored, ObjectNode object) {
        String name() {
            return stored.name();
        }
    }

    /**
     * The result of this server's last update of a quota.
     *
     * @param base the resource version that preceded this server's updates not yet delivered by the watch
     */
    private record Update(Quota result, long base) {}

    private static final int MAX_UPDATES = 4_096;

    private record Key(String namespace, String name) {}

    private final ObjectStorage storage;
    private final Function<CachedObject, ObjectNode> decoder;
    private final Function<ObjectNode, byte[]> encoder;
    /** An update stays here if the watch has delivered it first. Losing one that is still needed only causes a conflict. */
    private final Map<Key, Update> written = Caches.<Key, Update>withMaximumSize(MAX_UPDATES).asMap();

    /**
     * @param storage the storage of ResourceQuotas
     * @param decoder decodes a quota
     * @param encoder encodes a quota for storage, without a resource version
     */
    QuotaAccessor(ObjectStorage storage, Function<CachedObject, ObjectNode> decoder,
            Function<ObjectNode, byte[]> encoder) {
        this.storage = storage;
        this.decoder = decoder;
        this.encoder = encoder;
    }

    /** Decodes a quota delivered by the watch, and discards the cached update that it supersedes. */
    Quota observe(CachedObject stored) {
        long version = stored.resourceVersion();
        // The base or an older version can only come from a relist, such as after a restore that lost the update.
        written.computeIfPresent(key(stored),
                (key, own) -> version > own.base && version < own.result.stored.resourceVersion() ? own : null);
        return new Quota(stored, decoder.apply(stored));
    }

    /** Returns the newer of the informer's version of a quota and this server's last update of it. */
    Quota latest(Quota quota) {
        Update own = written.get(key(quota.stored));
        return own != null && own.result.stored.resourceVersion() > quota.stored.resourceVersion() ? own.result : quota;
    }

    /** Reads the quota with a consistent read. Returns null if it was deleted. */
    @Nullable
    Quota reread(Quota quota) {
        CachedObject now = storage.get(quota.stored.namespace(), quota.stored.name(), "");
        return now == null ? null : new Quota(now, decoder.apply(now));
    }

    /**
     * Adds usage to the quota's {@code status.used}.
     *
     * @return false on a conflict, in which case nothing was written
     */
    boolean add(Quota quota, Map<String, Quantity> usage) {
        ObjectNode object = quota.object.deepCopy();
        ObjectNode used = object.withObjectProperty("status").withObjectProperty("used");
        usage.forEach((name, amount) -> {
            JsonNode before = used.path(name);
            used.put(name, (before.isMissingNode() ? amount : Quantity.parse(before.asString()).plus(amount))
                    .toString());
        });
        CachedObject now = ReadBack.requiringAuthorship(() -> false,
                () -> storage.replace(quota.stored, encoder.apply(object), 0));
        if (now == null) {
            return false;
        }
        written.merge(key(now), new Update(new Quota(now, decoder.apply(now)), quota.stored.resourceVersion()),
                (first, last) -> new Update(last.result, first.base));
        return true;
    }

    private static Key key(CachedObject stored) {
        return new Key(stored.namespace(), stored.name());
    }
}
