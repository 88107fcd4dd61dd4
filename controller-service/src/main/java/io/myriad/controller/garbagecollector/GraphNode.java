package io.myriad.controller.garbagecollector;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.client.Discovery.ApiResource;

/**
 * A node of the ownership graph: the metadata of one object. Immutable.
 *
 * @param namespace its namespace, or empty
 * @param owners its owner references
 * @param deleting whether it has a deletion timestamp
 * @param foreground whether it has the {@code foregroundDeletion} finalizer
 * @param orphan whether it has the {@code orphan} finalizer
 */
record GraphNode(ApiResource resource, String namespace, String name, String uid, String resourceVersion,
        List<OwnerReference> owners, boolean deleting, boolean foreground, boolean orphan) {
    static final String FOREGROUND_FINALIZER = "foregroundDeletion";
    static final String ORPHAN_FINALIZER = "orphan";

    /** Whether it is being deleted in the foreground, waiting for its dependents to be deleted. */
    boolean waitsForDependents() {
        return deleting && foreground;
    }

    /** Whether it is being deleted and its dependents must be orphaned. */
    boolean orphansDependents() {
        return deleting && orphan;
    }

    /** Returns its reference to the owner with this UID, or null. */
    @Nullable
    OwnerReference reference(String ownerUid) {
        for (OwnerReference owner : owners) {
            if (owner.uid().equals(ownerUid)) {
                return owner;
            }
        }
        return null;
    }

    /** Whether an owner reference of {@code dependent} identifies this object. A UID alone could be wrong or forged. */
    boolean isReferencedBy(GraphNode dependent, OwnerReference reference) {
        return uid.equals(reference.uid()) && name.equals(reference.name())
                && resource.kind().kind().equals(reference.kind())
                && resource.kind().group().equals(group(reference.apiVersion()))
                && (namespace.isEmpty() || namespace.equals(dependent.namespace));
    }

    static String group(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }

    /** Whether another version of this object has the same owners, deletion state and GC finalizers. */
    boolean hasSameOwnership(GraphNode other) {
        return deleting == other.deleting && foreground == other.foreground && orphan == other.orphan
                && owners.equals(other.owners);
    }

    /** UID and resource version determine the content. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GraphNode item && uid.equals(item.uid) && resourceVersion.equals(item.resourceVersion);
    }

    @Override
    public int hashCode() {
        return uid.hashCode();
    }

    @Override
    public String toString() {
        return resource.kind().kind() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
