package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Determines the deletion propagation policy of an object, and the finalizers that make the garbage collector apply
 * it.
 */
final class DeletionPropagation {
    private static final String ORPHAN = "orphan";
    private static final String FOREGROUND = "foregroundDeletion";
    /** Resources whose default propagation policy is {@code Orphan}. */
    private static final Set<String> ORPHANS_BY_DEFAULT = Set.of("replicationcontrollers", "jobs.batch");
    /** Kinds that never have dependents. */
    private static final Set<String> WITHOUT_DEPENDENTS = Set.of("events", "events.events.k8s.io");

    private DeletionPropagation() {}

    /** Returns the finalizers of an object that is deleted with these options. */
    static List<String> finalizers(String groupResource, List<String> current, DeleteOptions options) {
        if (WITHOUT_DEPENDENTS.contains(groupResource)) {
            return without(current);
        }
        List<String> result = without(current);
        if (orphans(groupResource, current, options)) {
            result.add(ORPHAN);
        }
        if (foreground(current, options)) {
            result.add(FOREGROUND);
        }
        return result;
    }

    private static List<String> without(List<String> current) {
        List<String> result = new ArrayList<>(current);
        result.removeIf(finalizer -> finalizer.equals(ORPHAN) || finalizer.equals(FOREGROUND));
        return result;
    }

    private static boolean orphans(String groupResource, List<String> current, DeleteOptions options) {
        if (options.orphanDependents() != null) {
            return options.orphanDependents();
        }
        if (options.propagationPolicy() != null) {
            return options.propagationPolicy().equals("Orphan");
        }
        @Nullable
        String standing = existingFinalizer(current);
        return standing != null ? standing.equals(ORPHAN) : ORPHANS_BY_DEFAULT.contains(groupResource);
    }

    private static boolean foreground(List<String> current, DeleteOptions options) {
        if (options.orphanDependents() != null) {
            return false;
        }
        if (options.propagationPolicy() != null) {
            return options.propagationPolicy().equals("Foreground");
        }
        return FOREGROUND.equals(existingFinalizer(current));
    }

    /**
     * Returns the object's existing orphan or foregroundDeletion finalizer, which records an earlier policy, or null.
     */
    private static @Nullable String existingFinalizer(List<String> current) {
        for (String finalizer : current) {
            if (finalizer.equals(ORPHAN) || finalizer.equals(FOREGROUND)) {
                return finalizer;
            }
        }
        return null;
    }
}
