package io.myriad.check.model;

import java.util.Comparator;

/**
 * Identifies an object, or a collection if the name is empty.
 *
 * @param group the API group, empty for the core group
 * @param namespace empty for a cluster-scoped object, or for all namespaces
 */
public record ObjectKey(String group, String resource, String namespace, String name) implements Comparable<ObjectKey> {
    private static final Comparator<ObjectKey> ORDER = Comparator.comparing(ObjectKey::resource)
            .thenComparing(ObjectKey::group).thenComparing(ObjectKey::namespace).thenComparing(ObjectKey::name);

    /** Returns the resource with its group, such as {@code deployments.apps}. */
    public String groupResource() {
        return group.isEmpty() ? resource : resource + "." + group;
    }

    /** Returns the resource with its group and a subresource, which may be empty. */
    public String groupResource(String subresource) {
        return subresource.isEmpty() ? groupResource() : groupResource() + "/" + subresource;
    }

    public ObjectKey named(String newName) {
        return new ObjectKey(group, resource, namespace, newName);
    }

    /** Returns this key without the number that a {@link Snapshot} appends to the prefix of a generated name. */
    public ObjectKey unnumbered() {
        int star = name.lastIndexOf('*');
        return star < 0 ? this : named(name.substring(0, star + 1));
    }

    @Override
    public int compareTo(ObjectKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return groupResource() + (name.isEmpty() ? "" : "/" + name) + (namespace.isEmpty() ? "" : " in " + namespace);
    }
}
