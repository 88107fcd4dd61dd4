package io.myriad.controller.garbagecollector;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectBytes.OwnerReference;

/**
 * The ownership graph, as observed through watches. Each update returns the work that it causes; the graph itself
 * deletes nothing.
 *
 * <p>It has two maps: objects by UID, and dependents by the UID of their owner, whether or not that owner has been
 * observed. An unobserved owner therefore needs no virtual node: its dependents are found under its UID, and each looks
 * the owner up at the API server. Example: Deployment d owns ReplicaSet r, which owns pods p and q. When r's deletion
 * is observed, dependents[r] = {p, q} are enqueued, and so is d if it is being deleted in the foreground.
 *
 * <p>Thread-safe.
 */
final class Graph {
    /** A work queue item. */
    sealed interface Work {
        String uid();
    }

    /** Check whether the object must be deleted, or whether its foreground deletion can complete. */
    record AttemptToDelete(String uid) implements Work {}

    /** Like {@link AttemptToDelete}, but delayed, because the owner may just not have been observed yet. */
    record AttemptToDeleteLater(String uid) implements Work {}

    /** Orphan the object's dependents. */
    record AttemptToOrphan(String uid) implements Work {}

    private final Map<String, GraphNode> items = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /** Adds or updates an object, and returns the resulting work. */
    synchronized List<Work> put(GraphNode now) {
        GraphNode before = items.put(now.uid(), now);
        if (before != null && before.hasSameOwnership(now)) {
            return List.of(); // the common case, such as a Lease renewal
        }
        List<Work> work = new ArrayList<>(2);
        if (before != null) {
            before.owners().forEach(owner -> unlink(owner.uid(), before.uid()));
            unblockedOwners(before, now, work);
        }
        boolean examine = false;
        boolean later = false;
        for (OwnerReference reference : now.owners()) {
            dependents.computeIfAbsent(reference.uid(), any -> new LinkedHashSet<>(2)).add(now.uid());
            OwnerReference known = before == null ? null : before.reference(reference.uid());
            GraphNode owner = items.get(reference.uid());
            if (!Objects.equals(known, reference)) {
                later |= owner == null;
                examine |= owner != null && (!owner.isReferencedBy(now, reference) || owner.waitsForDependents());
            }
        }
        if (examine) {
            work.add(new AttemptToDelete(now.uid()));
        } else if (later) {
            work.add(new AttemptToDeleteLater(now.uid()));
        }
        transitions(before, now, work);
        return work;
    }

    private void transitions(@Nullable GraphNode before, GraphNode now, List<Work> work) {
        if (now.orphansDependents()) {
            if (before == null || !before.orphansDependents()) {
                work.add(new AttemptToOrphan(now.uid()));
            }
        } else if (now.waitsForDependents() && (before == null || !before.waitsForDependents())) {
            of(now.uid()).forEach(dependent -> work.add(new AttemptToDelete(dependent)));
            work.add(new AttemptToDelete(now.uid()));
        }
    }

    /** Enqueues the owners whose deletion this object no longer blocks. */
    private void unblockedOwners(GraphNode before, GraphNode now, List<Work> work) {
        for (OwnerReference reference : before.owners()) {
            OwnerReference after = now.reference(reference.uid());
            if (reference.blockOwnerDeletion() && (after == null || !after.blockOwnerDeletion())) {
                work.add(new AttemptToDelete(reference.uid()));
            }
        }
    }

    /** Removes a deleted object, and returns the resulting work. */
    synchronized List<Work> remove(String uid) {
        GraphNode gone = items.remove(uid);
        if (gone == null) {
            return List.of();
        }
        List<Work> work = new ArrayList<>();
        for (OwnerReference reference : gone.owners()) {
            unlink(reference.uid(), uid);
            GraphNode owner = items.get(reference.uid());
            if (owner != null && owner.waitsForDependents()) {
                work.add(new AttemptToDelete(owner.uid()));
            }
        }
        of(uid).forEach(dependent -> work.add(new AttemptToDelete(dependent)));
        return work;
    }

    /**
     * Drops an object of an API version that is no longer watched, unless it was last observed in another.
     *
     * @param successor reads the object from the informer of the resource's new version; null if that lacks it
     */
    synchronized void retire(GraphNode old, Supplier<@Nullable GraphNode> successor) {
        GraphNode known = items.get(old.uid());
        if (known == null || !known.resource().name().equals(old.resource().name())) {
            return;
        }
        GraphNode now = successor.get();
        if (now != null && now.uid().equals(old.uid())) {
            put(now);
        } else {
            remove(old.uid());
        }
    }

    private void unlink(String ownerUid, String uid) {
        Set<String> known = dependents.get(ownerUid);
        if (known != null) {
            known.remove(uid);
            if (known.isEmpty()) {
                dependents.remove(ownerUid);
            }
        }
    }

    private Set<String> of(String uid) {
        return dependents.getOrDefault(uid, Set.of());
    }

    synchronized @Nullable GraphNode get(String uid) {
        return items.get(uid);
    }

    /** Returns the objects with an owner reference to this UID. */
    synchronized List<GraphNode> dependentsOf(String uid) {
        return of(uid).stream().map(items::get).filter(Objects::nonNull).toList();
    }

    synchronized int size() {
        return items.size();
    }

    /** Returns all outstanding work in the current graph, with which a new leader starts. */
    List<Work> pendingWork() {
        List<GraphNode> all;
        synchronized (this) {
            all = new ArrayList<>(items.values());
        }
        List<Work> work = new ArrayList<>();
        for (GraphNode item : all) { // locks per item, so informers are blocked only briefly
            Work open = open(item);
            if (open != null) {
                work.add(open);
            }
        }
        return work;
    }

    private synchronized @Nullable Work open(GraphNode item) {
        if (item.orphansDependents()) {
            return new AttemptToOrphan(item.uid());
        }
        boolean open = item.waitsForDependents();
        for (OwnerReference reference : item.owners()) {
            GraphNode owner = items.get(reference.uid());
            open |= owner == null || !owner.isReferencedBy(item, reference) || owner.waitsForDependents();
        }
        return open ? new AttemptToDelete(item.uid()) : null;
    }
}
