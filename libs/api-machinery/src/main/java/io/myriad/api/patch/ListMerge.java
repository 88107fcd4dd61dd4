package io.myriad.api.patch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/**
 * Merges and orders the lists of a strategic merge patch. A primitive element is identified by its value, and an object
 * by the value of its merge key. Apart from sorting, every step is linear in the lengths of the lists.
 */
final class ListMerge {
    private ListMerge() {}

    /** Merges {@code patch} into {@code current}. Both may be modified. */
    static ArrayNode merge(ArrayNode current, ArrayNode patch, Shape element, @Nullable String mergeKey) {
        if (current.isEmpty() && patch.isEmpty()) {
            return current;
        }
        if (!checkElements(current, patch)) {
            return interleave(mergeValues(current, patch), patch, current, null);
        }
        if (mergeKey == null) {
            throw PatchFailures.malformed("cannot merge lists without merge key");
        }
        List<JsonNode> base = new ArrayList<>(current.size());
        current.forEach(base::add);
        List<JsonNode> changes = takeDirectives(base, patch, mergeKey);
        ArrayNode order = listOf(changes);
        ArrayNode baseOrder = listOf(base);
        return interleave(mergeObjects(base, changes, element, mergeKey), order, baseOrder, mergeKey);
    }

    /** Returns {@code current} without the primitive values listed in {@code patch}. */
    static ArrayNode deleteValues(ArrayNode current, ArrayNode patch) {
        Set<Object> deleted = identities(patch, null);
        List<JsonNode> kept = new ArrayList<>(current.size());
        for (JsonNode value : current) {
            if (!deleted.contains(identity(value, null))) {
                kept.add(value);
            }
        }
        return listOf(kept);
    }

    /** Checks that {@code $setElementOrder} lists every non-deleted element of the patch, in the patch's order. */
    static void checkOrder(ArrayNode patch, ArrayNode order, @Nullable String mergeKey) {
        if (order.isEmpty()) {
            return;
        }
        int position = 0;
        for (JsonNode element : patch) {
            if (element.has(StrategicMergePatch.DIRECTIVE)) {
                continue;
            }
            Object wanted = identity(element, mergeKey);
            while (position < order.size() && !identity(order.get(position), mergeKey).equals(wanted)) {
                position++;
            }
            if (position++ == order.size()) {
                throw PatchFailures.malformed("The order in patch list doesn't match $setElementOrder list");
            }
        }
    }

    /**
     * Sorts a merged list according to {@code $setElementOrder}.
     *
     * @param order the element identities in the desired order; other elements keep their order from {@code current}
     * @param current the list before the patch, or null if there was none
     */
    static ArrayNode order(ArrayNode merged, ArrayNode order, @Nullable ArrayNode current, @Nullable String mergeKey) {
        List<JsonNode> elements = new ArrayList<>(merged.size());
        merged.forEach(elements::add);
        return interleave(elements, order, current == null ? listOf(List.of()) : current, mergeKey);
    }

    /**
     * Returns {@code current} without the elements that the patch deletes, followed by as many of those that it adds.
     * Upstream merges in place, so these count as existing elements when it orders the list.
     */
    static ArrayNode refilled(ArrayNode current, ArrayNode patch, String mergeKey) {
        if (patch.valueStream()
                .anyMatch(one -> one.path(StrategicMergePatch.DIRECTIVE).asString("").equals("replace"))) {
            return current;
        }
        List<JsonNode> elements = new ArrayList<>(current.size());
        current.forEach(elements::add);
        List<JsonNode> changes = takeDirectives(elements, patch, mergeKey);
        Set<Object> present = identities(listOf(elements), mergeKey);
        for (JsonNode change : changes) {
            if (elements.size() < current.size() && present.add(identity(change, mergeKey))) {
                elements.add(change);
            }
        }
        return listOf(elements);
    }

    /** Whether the lists contain objects rather than primitives. Throws for mixed lists and lists of lists. */
    private static boolean checkElements(ArrayNode current, ArrayNode patch) {
        JsonNode first = current.isEmpty() ? patch.get(0) : current.get(0);
        if (first.isArray()) {
            throw PatchFailures.inapplicable("lists of lists are not supported");
        }
        for (ArrayNode list : List.of(current, patch)) {
            for (JsonNode element : list) {
                if (element.getNodeType() != first.getNodeType()) {
                    throw PatchFailures.malformed("list element types are not identical");
                }
            }
        }
        return first.isObject();
    }

    private static List<JsonNode> mergeValues(ArrayNode current, ArrayNode patch) {
        Set<Object> seen = HashSet.newHashSet(current.size() + patch.size());
        List<JsonNode> merged = new ArrayList<>(current.size() + patch.size());
        for (ArrayNode list : List.of(current, patch)) {
            for (JsonNode value : list) {
                if (seen.add(identity(value, null))) {
                    merged.add(value);
                }
            }
        }
        return merged;
    }

    /**
     * Applies the {@code $patch} directives among the patch's elements to {@code base}, and returns the remaining
     * elements.
     */
    private static List<JsonNode> takeDirectives(List<JsonNode> base, ArrayNode patch, String mergeKey) {
        List<JsonNode> changes = new ArrayList<>(patch.size());
        Set<Object> deleted = new HashSet<>();
        boolean replace = false;
        for (JsonNode element : patch) {
            JsonNode directive = element.get(StrategicMergePatch.DIRECTIVE);
            if (directive == null) {
                changes.add(element);
                continue;
            }
            switch (directive.asString("")) {
                case "delete" -> deleted.add(identity(element, mergeKey));
                case "replace" -> replace = true;
                case "merge" ->
                    throw PatchFailures.malformed("merging lists cannot yet be specified in the patch");
                default -> throw StrategicMergePatch.unknownDirective(directive);
            }
        }
        if (replace) {
            base.clear();
            base.addAll(changes);
            return List.of();
        }
        base.removeIf(element -> element.has(mergeKey) && deleted.contains(identity(element, mergeKey)));
        return changes;
    }

    private static List<JsonNode> mergeObjects(List<JsonNode> base, List<JsonNode> changes, Shape element,
            String mergeKey) {
        Map<Object, Integer> positions = HashMap.newHashMap(base.size() + changes.size());
        for (int i = 0; i < base.size(); i++) {
            positions.putIfAbsent(identity(base.get(i), mergeKey), i);
        }
        for (JsonNode change : changes) {
            Integer position = positions.putIfAbsent(identity(change, mergeKey), base.size());
            if (position == null) {
                base.add(change);
            } else {
                base.set(position, StrategicMergePatch.mergeObject((ObjectNode) base.get(position),
                        (ObjectNode) change, element));
            }
        }
        return base;
    }

    /**
     * Sorts the elements listed in {@code order} by it and the others by {@code currentOrder}, then interleaves the
     * two. An unlisted element precedes a listed one if it did so in the current list.
     */
    private static ArrayNode interleave(List<JsonNode> elements, ArrayNode order, ArrayNode currentOrder,
            @Nullable String mergeKey) {
        Map<Object, Integer> wanted = positions(order, mergeKey);
        Map<Object, Integer> current = positions(currentOrder, mergeKey);
        List<Ranked> named = new ArrayList<>();
        List<Ranked> others = new ArrayList<>();
        for (JsonNode element : elements) {
            Object identity = identity(element, mergeKey);
            int currentPosition = current.getOrDefault(identity, ABSENT);
            Integer position = wanted.get(identity);
            if (position != null) {
                named.add(new Ranked(element, position, currentPosition));
            } else {
                others.add(new Ranked(element, currentPosition, currentPosition));
            }
        }
        named.sort(Ranked.BY_RANK);
        others.sort(Ranked.BY_RANK);
        List<JsonNode> woven = new ArrayList<>(elements.size());
        int next = 0;
        for (Ranked element : named) {
            while (next < others.size() && others.get(next).currentPosition < element.currentPosition
                    && element.currentPosition != ABSENT) {
                woven.add(others.get(next++).element);
            }
            woven.add(element.element);
        }
        while (next < others.size()) {
            woven.add(others.get(next++).element);
        }
        return listOf(woven);
    }

    private static final int ABSENT = Integer.MAX_VALUE;

    private record Ranked(JsonNode element, int rank, int currentPosition) {
        static final Comparator<Ranked> BY_RANK = Comparator.comparingInt(Ranked::rank);
    }

    private static Map<Object, Integer> positions(ArrayNode list, @Nullable String mergeKey) {
        Map<Object, Integer> positions = HashMap.newHashMap(list.size());
        for (int i = 0; i < list.size(); i++) {
            positions.putIfAbsent(identity(list.get(i), mergeKey), i);
        }
        return positions;
    }

    private static Set<Object> identities(ArrayNode list, @Nullable String mergeKey) {
        Set<Object> identities = HashSet.newHashSet(list.size());
        list.forEach(element -> identities.add(identity(element, mergeKey)));
        return identities;
    }

    /** Returns the identity of an element. Equal integers have the same identity regardless of their node type. */
    static Object identity(JsonNode element, @Nullable String mergeKey) {
        JsonNode key = element;
        if (mergeKey != null) {
            key = element.get(mergeKey);
            if (key == null) {
                throw PatchFailures.malformed("map: " + element + " does not contain declared merge key: " + mergeKey);
            }
        }
        return key.isString()
                ? key.asString("")
                : key.isIntegralNumber() && key.canConvertToLong() ? (Object) key.longValue() : key;
    }

    private static ArrayNode listOf(List<JsonNode> elements) {
        return JsonNodes.FACTORY.arrayNode(elements.size()).addAll(elements);
    }
}
