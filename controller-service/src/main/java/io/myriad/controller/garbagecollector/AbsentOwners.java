package io.myriad.controller.garbagecollector;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.ObjectBytes.OwnerReference;

/**
 * A cache of owners that are known not to exist, so that their dependents need not each look them up. The key is
 * the complete reference, not just the UID: a reference with the right UID but a wrong name, kind or namespace finds
 * nothing, and must not cause the deletion of dependents with correct references. UIDs are never reused, but a
 * restore of the store brings deleted objects back. Thread-safe.
 */
final class AbsentOwners {
    private record Coordinates(String namespace, String apiVersion, String kind, String name, String uid) {}

    private final Cache<Coordinates, Boolean> known;

    /** @param max the maximum number of entries */
    AbsentOwners(int max) {
        this.known = Caches.withMaximumSize(max);
    }

    /** Records an object whose deletion was observed. */
    void add(GraphNode gone) {
        known.put(new Coordinates(gone.namespace(), gone.resource().kind().apiVersion(), gone.resource().kind().kind(),
                gone.name(), gone.uid()), true);
    }

    /**
     * Records an owner that the API server did not find.
     *
     * @param namespace the namespace of the lookup; empty for cluster-scoped kinds
     */
    void add(OwnerReference reference, String namespace) {
        known.put(coordinates(reference, namespace), true);
    }

    /** Forgets the owners of a dependent that has appeared or has new owners: they may have been restored with it. */
    void forgetOwnersOf(GraphNode dependent) {
        for (OwnerReference reference : dependent.owners()) {
            known.invalidate(coordinates(reference, ""));
            known.invalidate(coordinates(reference, dependent.namespace()));
        }
    }

    /** Whether a dependent's owner is known to be absent, in the dependent's namespace or at cluster scope. */
    boolean contains(GraphNode dependent, OwnerReference reference) {
        return known.getIfPresent(coordinates(reference, "")) != null
                || known.getIfPresent(coordinates(reference, dependent.namespace())) != null;
    }

    private static Coordinates coordinates(OwnerReference reference, String namespace) {
        return new Coordinates(namespace, reference.apiVersion(), reference.kind(), reference.name(), reference.uid());
    }
}
