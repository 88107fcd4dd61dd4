package io.myriad.api.selector;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Finds the items whose selector matches a set of labels, without testing all selectors. {@link LabelIndex} is the
 * opposite direction. Not thread-safe.
 *
 * <p>The labels that a selector requires form a path in a tree, with the selector at its end. A lookup follows the
 * edges for which it has the label. So it tests only selectors whose required labels are all present, however many
 * others share some of them. A selector that requires no label to exist is tested in each lookup of its namespace.
 *
 * @param <T> the items, which are compared with {@code equals}
 */
public final class SelectorIndex<T> {
    /** Limits the depth of the tree. Further requirements are only tested. */
    private static final int DEPTH_MAX = 16;
    /** Limits the paths of a selector, which multiply with each requirement that allows several values. */
    private static final int PATHS_MAX = 64;

    /** @param value null for any value */
    private record Edge(String key, @Nullable String value) {}

    private static final class Node<T> {
        final Map<Edge, Node<T>> children = HashMap.newHashMap(1);
        final Map<LabelSelector, Set<T>> items = HashMap.newHashMap(1);

        boolean isEmpty() { return children.isEmpty() && items.isEmpty(); }
    }

    private final Map<String, Node<T>> namespaces = new HashMap<>();
    private long examined;

    /** Adds an item. An item may be added with several selectors, and is then found once for each that matches. */
    public void add(String namespace, LabelSelector selector, T item) {
        update(namespace, selector, item, true);
    }

    /** Removes an item that was added with this selector. */
    public void remove(String namespace, LabelSelector selector, T item) {
        update(namespace, selector, item, false);
    }

    /** Returns the items of a namespace whose selector matches the labels, in no particular order. */
    public List<T> selecting(String namespace, Map<String, String> labels) {
        List<T> found = new ArrayList<>();
        collect(namespaces.get(namespace), labels, found);
        return found;
    }

    /** Whether the index has no items. */
    public boolean isEmpty() { return namespaces.isEmpty(); }

    /** Returns the number of selectors that lookups have tested. */
    public long examined() {
        return examined;
    }

    private void collect(@Nullable Node<T> node, Map<String, String> labels, List<T> found) {
        if (node == null) {
            return;
        }
        examined += node.items.size();
        for (Map.Entry<LabelSelector, Set<T>> entry : node.items.entrySet()) {
            if (entry.getKey().matches(labels)) {
                found.addAll(entry.getValue());
            }
        }
        if (!node.children.isEmpty()) {
            for (Map.Entry<String, String> label : labels.entrySet()) {
                collect(node.children.get(new Edge(label.getKey(), label.getValue())), labels, found);
                collect(node.children.get(new Edge(label.getKey(), null)), labels, found);
            }
        }
    }

    private void update(String namespace, LabelSelector selector, T item, boolean present) {
        if (!selector.isNothing()) {
            Node<T> root = namespaces.computeIfAbsent(namespace, _ -> new Node<>());
            update(root, steps(selector), selector, item, present);
            if (root.isEmpty()) {
                namespaces.remove(namespace);
            }
        }
    }

    private void update(Node<T> node, List<List<Edge>> steps, LabelSelector selector, T item, boolean present) {
        if (steps.isEmpty()) {
            Set<T> before = node.items.getOrDefault(selector, Set.of());
            Set<T> now = present ? CompactSets.with(before, item) : CompactSets.without(before, item);
            node.items.compute(selector, (_, _) -> now.isEmpty() ? null : now);
            return;
        }
        for (Edge edge : steps.getFirst()) {
            Node<T> child = node.children.computeIfAbsent(edge, _ -> new Node<>());
            update(child, steps.subList(1, steps.size()), selector, item, present);
            if (child.isEmpty()) {
                node.children.remove(edge);
            }
        }
    }

    /** Returns the alternative edges for each level of the tree. A set of labels has at most one of each level. */
    private static List<List<Edge>> steps(LabelSelector selector) {
        List<List<Edge>> steps = new ArrayList<>();
        long paths = 1;
        for (Requirement requirement : selector.requirements()) {
            if (!requirement.needsLabel() || steps.size() == DEPTH_MAX) {
                continue;
            }
            int values = requirement.values().size();
            if (requirement.needsValue() && (values == 1 || paths == 1 || paths * values <= PATHS_MAX)) {
                paths *= values;
                steps.add(requirement.values().stream().map(value -> new Edge(requirement.key(), value)).toList());
            } else {
                steps.add(List.of(new Edge(requirement.key(), null)));
            }
        }
        return steps;
    }
}
