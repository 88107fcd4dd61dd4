package io.myriad.api.selector;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Finds the items whose labels a selector matches, without testing all items. {@link SelectorIndex} is the opposite
 * direction. Not thread-safe.
 *
 * <p>Items with equal labels, such as the pods of one template, are indexed and tested once. A lookup tests the label
 * sets that satisfy the selector's rarest requirement. Only a selector that requires no label to exist tests all label
 * sets of the namespace.
 *
 * @param <T> the items, which are compared with {@code equals}
 */
public final class LabelIndex<T> {
    /** The items that have the same labels. */
    private static final class Group<T> {
        final Map<String, String> labels;
        Set<T> items = Set.of();

        Group(Map<String, String> labels) {
            this.labels = labels;
        }
    }

    /** The groups that have one label key, by its value. */
    private static final class Key<T> {
        final Map<String, Set<Group<T>>> values = new HashMap<>();
        int groups;

        Set<Group<T>> with(String value) {
            return values.getOrDefault(value, Set.of());
        }
    }

    private static final class Namespace<T> {
        final Map<Map<String, String>, Group<T>> groups = new HashMap<>();
        final Map<String, Key<T>> keys = new HashMap<>();
    }

    private final Map<String, Namespace<T>> namespaces = new HashMap<>();
    private long examined;

    /** Adds an item. The map of labels is retained, and must not change. */
    public void add(String namespace, Map<String, String> labels, T item) {
        Namespace<T> scope = namespaces.computeIfAbsent(namespace, _ -> new Namespace<>());
        Group<T> group = scope.groups.get(labels);
        if (group == null) {
            group = new Group<>(labels);
            scope.groups.put(labels, group);
            for (Map.Entry<String, String> label : labels.entrySet()) {
                Key<T> key = scope.keys.computeIfAbsent(label.getKey(), _ -> new Key<>());
                key.values.put(label.getValue(), CompactSets.with(key.with(label.getValue()), group));
                key.groups++;
            }
        }
        group.items = CompactSets.with(group.items, item);
    }

    /** Removes an item that was added with these labels. */
    public void remove(String namespace, Map<String, String> labels, T item) {
        Namespace<T> scope = namespaces.get(namespace);
        Group<T> group = scope == null ? null : scope.groups.get(labels);
        if (scope == null || group == null) {
            return;
        }
        group.items = CompactSets.without(group.items, item);
        if (!group.items.isEmpty()) {
            return;
        }
        scope.groups.remove(labels);
        labels.forEach((name, value) -> scope.keys.computeIfPresent(name, (_, key) -> {
            Set<Group<T>> others = CompactSets.without(key.with(value), group);
            if (others.isEmpty()) {
                key.values.remove(value);
            } else {
                key.values.put(value, others);
            }
            key.groups--;
            return key.groups == 0 ? null : key;
        }));
        if (scope.groups.isEmpty()) {
            namespaces.remove(namespace);
        }
    }

    /** Returns the items of a namespace that the selector matches, in no particular order. */
    public List<T> selectedBy(String namespace, LabelSelector selector) {
        List<T> found = new ArrayList<>();
        collect(namespaces.get(namespace), selector, found);
        return found;
    }

    /** Returns the items of all namespaces that the selector matches, in no particular order. */
    public List<T> selectedBy(LabelSelector selector) {
        List<T> found = new ArrayList<>();
        namespaces.values().forEach(scope -> collect(scope, selector, found));
        return found;
    }

    /** Whether the index has no items. */
    public boolean isEmpty() { return namespaces.isEmpty(); }

    /** Returns the number of label sets that lookups have tested. */
    public long examined() {
        return examined;
    }

    private void collect(@Nullable Namespace<T> scope, LabelSelector selector, List<T> found) {
        if (scope == null || selector.isNothing()) {
            return;
        }
        List<? extends Collection<Group<T>>> candidates = candidates(scope, selector);
        for (Collection<Group<T>> groups : candidates) {
            examined += groups.size();
            for (Group<T> group : groups) {
                if (selector.matches(group.labels)) {
                    found.addAll(group.items);
                }
            }
        }
    }

    /** Returns disjoint collections of groups, which include all that the selector matches. */
    private List<? extends Collection<Group<T>>> candidates(Namespace<T> scope, LabelSelector selector) {
        Key<T> rarest = null;
        Collection<String> values = List.of();
        int fewest = scope.groups.size();
        for (Requirement requirement : selector.requirements()) {
            if (!requirement.needsLabel()) {
                continue;
            }
            Key<T> key = scope.keys.get(requirement.key());
            if (key == null) {
                return List.of();
            }
            int count = requirement.needsValue() ? 0 : key.groups;
            if (requirement.needsValue()) {
                for (String value : requirement.values()) {
                    count += key.with(value).size();
                }
            }
            if (count < fewest) {
                fewest = count;
                rarest = key;
                values = requirement.needsValue() ? requirement.values() : key.values.keySet();
            }
        }
        return rarest == null ? List.of(scope.groups.values()) : values.stream().map(rarest::with).toList();
    }
}
