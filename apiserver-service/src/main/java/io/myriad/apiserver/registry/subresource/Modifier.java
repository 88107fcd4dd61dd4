package io.myriad.apiserver.registry.subresource;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.OptimisticUpdate;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;

/**
 * Updates objects for operations that only change a part of them, such as binding a pod: without strategy, admission
 * or managed fields, with retries on conflict.
 */
final class Modifier {
    /** Modifies the object in place, or throws a StatusException to abort. */
    interface Change {
        void apply(ObjectNode object);
    }

    /**
     * The preconditions of an update.
     *
     * @param uid the required UID, or empty
     * @param resourceVersion the required resource version, or empty
     */
    record Preconditions(String uid, String resourceVersion) {
        static final Preconditions NONE = new Preconditions("", "");
    }

    private Modifier() {}

    /**
     * Applies a change to an object.
     *
     * @return the stored result, or what it would be in a dry run
     */
    static CachedObject modify(ServedResource resource, String namespace, String name, Preconditions preconditions,
            boolean dryRun, Change change) {
        return OptimisticUpdate.run(resource, namespace, name,
                current -> attempt(resource, name, current, preconditions, dryRun, change));
    }

    private static @Nullable CachedObject attempt(ServedResource resource, String name,
            @Nullable CachedObject current, Preconditions preconditions, boolean dryRun, Change change) {
        if (current == null) {
            throw resource.notFound(name);
        }
        ObjectNode object = resource.form().decodeLazily(current);
        Metadata metadata = Metadata.of(object);
        if (!preconditions.uid().isEmpty() && !preconditions.uid().equals(metadata.uid())) {
            throw conflict(resource, name, "UID", preconditions.uid(), metadata.uid());
        }
        if (!preconditions.resourceVersion().isEmpty()
                && !preconditions.resourceVersion().equals(metadata.resourceVersion())) {
            throw conflict(resource, name, "ResourceVersion", preconditions.resourceVersion(),
                    metadata.resourceVersion());
        }
        change.apply(object);
        byte[] after = resource.form().encodeWithoutVersion(object);
        if (dryRun || resource.storage().isStored(current, after)) {
            return current;
        }
        return resource.storage().replace(current, after, resource.strategy().timeToLiveSeconds(object));
    }

    private static StatusException conflict(ServedResource resource, String name, String what, String wanted,
            String found) {
        return new StatusException(Status.conflict(resource.groupResource(), name, "Precondition failed: " + what
                + " in precondition: " + wanted + ", " + what + " in object meta: " + found));
    }
}
