package io.myriad.apiserver.cache;

import java.util.List;
import java.util.function.BiConsumer;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.CachedObject;

/** Reports the unreadable objects of one watch cache, and finds out when they become readable. Not thread-safe. */
final class UnreadableObjects {
    /** The maximum number of objects that are reported by name, and that one check reads from the store. */
    private static final int MAX_OBJECTS = 10;

    private final GroupVersionResource resource;
    private final CacheCore core;
    /** The position at which the next check begins, so that each object gets its turn. */
    private int next;

    UnreadableObjects(GroupVersionResource resource, CacheCore core) {
        this.resource = resource;
        this.core = core;
    }

    /** Reports the first objects, each with its cause and the remedy. */
    void report(BiConsumer<String, String> report) {
        ObjectTree all = core.state().tree().unreadable();
        for (CachedObject one : all.list(0, Math.min(all.size(), MAX_OBJECTS))) {
            CachedObject.Unreadable object = (CachedObject.Unreadable) one;
            report.accept("object " + object.key(), (object.isDecrypted()
                    ? "cannot be decoded (" + object.cause() + "); restore its value in the store"
                    : "cannot be decrypted (" + object.cause() + "); add its key to --encryption-provider-config")
                    + ", or delete it: kubectl delete --raw '" + path(object)
                    + "?ignoreStoreReadErrorWithClusterBreakingPotential=true'");
        }
        if (all.size() > MAX_OBJECTS) {
            report.accept("objects of " + resource.groupResource(),
                    (all.size() - MAX_OBJECTS) + " more are unreadable");
        }
    }

    private String path(CachedObject object) {
        return (resource.group().isEmpty() ? "/api/" : "/apis/") + resource.apiVersion()
                + (object.namespace().isEmpty() ? "" : "/namespaces/" + object.namespace()) + "/" + resource.resource()
                + "/" + object.name();
    }

    /**
     * Whether one of the next few objects has become readable without a write, and so without an event: its key was
     * added to the configuration, or a KMS plugin is back.
     */
    boolean anyBecameReadable() {
        ObjectTree all = core.state().tree().unreadable();
        int from = next < all.size() ? next : 0;
        next = Math.min(all.size(), from + MAX_OBJECTS);
        List<CachedObject> checked = core.state().ready() ? all.list(from, next) : List.of();
        return checked.stream().anyMatch(cached -> {
            CachedObject stored = core.store().get(cached.namespace(), cached.name());
            return stored != null && stored.resourceVersion() == cached.resourceVersion()
                    && !(stored instanceof CachedObject.Unreadable);
        });
    }
}
