package io.myriad.api.patch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.patch.StrategicMergePatch.Strategy;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/**
 * Computes the strategic merge patch with which kubectl applies a manifest to an object of a built-in type. Unchanged
 * elements must stay out of the patch: merge keys can repeat, as with one port for TCP and UDP, and the patch of any
 * such element is applied to the first.
 */
final class ThreeWayStrategicPatch {
    private ThreeWayStrategicPatch() {}

    /**
     * Returns a patch that shares nodes with the manifest.
     *
     * @param previous what was applied last; anything but an object counts as empty
     */
    static ObjectNode create(JsonNode previous, ObjectNode manifest, ObjectNode live, Shape shape) {
        ObjectNode patch = ThreeWayMergePatch.removals(previous, manifest);
        for (Map.Entry<String, JsonNode> field : manifest.properties()) {
            String name = field.getKey();
            JsonNode value = field.getValue();
            if (value instanceof ObjectNode object && live.get(name) instanceof ObjectNode liveObject) {
                Strategy strategy = StrategicMergePatch.strategy(shape, name);
                ObjectNode inner = strategy.replace()
                        ? object
                        : objectPatch(previous.path(name), object, liveObject, strategy.shape(), strategy.retainKeys());
                if (strategy.replace() || !inner.isEmpty()) {
                    patch.set(name, inner);
                }
            } else if (value instanceof ArrayNode list && live.get(name) instanceof ArrayNode liveList) {
                ArrayNode previousList = previous.get(name) instanceof ArrayNode found ? found : list.arrayNode();
                addList(patch, name, previousList, list, liveList, StrategicMergePatch.strategy(shape, name));
            } else if (!same(value, live.path(name))) {
                patch.set(name, value);
            }
        }
        return patch;
    }

    private static ObjectNode objectPatch(JsonNode previous, ObjectNode manifest, ObjectNode live, Shape shape,
            boolean retainKeys) {
        ObjectNode patch = create(previous, manifest, live, shape);
        if (retainKeys && !(patch.isEmpty() && manifest.propertyNames().containsAll(live.propertyNames()))) {
            ArrayNode names = patch.arrayNode();
            manifest.propertyNames().stream().filter(manifest::hasNonNull).forEach(names::add);
            setUnlessEmpty(patch, StrategicMergePatch.RETAIN_KEYS, names);
        }
        return patch;
    }

    private static void addList(ObjectNode patch, String name, ArrayNode previous, ArrayNode manifest, ArrayNode live,
            Strategy strategy) {
        if (!strategy.merge()) {
            if (!same(manifest, live)) {
                patch.set(name, manifest);
            }
            return;
        }
        String mergeKey = strategy.mergeKey();
        ArrayNode changes = manifest;
        ArrayNode order = manifest;
        if (mergeKey == null) {
            setUnlessEmpty(patch, StrategicMergePatch.DELETE_FROM_LIST + "/" + name,
                    ListMerge.deleteValues(previous, manifest));
        } else {
            changes = elementPatches(previous, manifest, live, strategy, mergeKey);
            order = keys(manifest, mergeKey);
            if (changes.isEmpty() && same(order, keys(live, mergeKey))) {
                return;
            }
        }
        setUnlessEmpty(patch, name, changes);
        setUnlessEmpty(patch, StrategicMergePatch.ELEMENT_ORDER + "/" + name, order);
    }

    private static ArrayNode elementPatches(ArrayNode previous, ArrayNode manifest, ArrayNode live, Strategy strategy,
            String mergeKey) {
        List<JsonNode> previousElements = counterparts(manifest, previous, mergeKey);
        List<JsonNode> liveElements = counterparts(manifest, live, mergeKey);
        List<JsonNode> successors = counterparts(previous, manifest, mergeKey);
        ArrayNode deletions = manifest.arrayNode();
        Set<Object> deleted = new HashSet<>();
        for (int i = 0; i < previous.size(); i++) {
            if (successors.get(i).isMissingNode() && deleted.add(ListMerge.identity(previous.get(i), mergeKey))) {
                deletions.add(key(previous.get(i), mergeKey).put(StrategicMergePatch.DIRECTIVE, "delete"));
            }
        }
        // Of the patches for one key kubectl sends the first one last, so it prevails.
        Map<Object, Deque<JsonNode>> byKey = new LinkedHashMap<>();
        for (int i = 0; i < manifest.size(); i++) {
            JsonNode element = manifest.get(i);
            Deque<JsonNode> patches = byKey.computeIfAbsent(ListMerge.identity(element, mergeKey),
                    key -> new ArrayDeque<>());
            if (element instanceof ObjectNode object && liveElements.get(i) instanceof ObjectNode liveObject) {
                ObjectNode patch = objectPatch(previousElements.get(i), object, liveObject, strategy.element(),
                        strategy.retainKeys());
                if (!patch.isEmpty()) {
                    patches.addFirst(patch.set(mergeKey, object.get(mergeKey)));
                }
            } else {
                patches.addFirst(element);
            }
        }
        // Removing one of several elements with the same key removes them all.
        byKey.keySet().removeAll(deleted);
        ArrayNode all = manifest.arrayNode();
        byKey.values().forEach(all::addAll);
        return all.addAll(deletions);
    }

    /**
     * Returns for each element of a list the element of {@code others} that has its key, or a missing node. Like
     * kubectl, it pairs elements with the same key from the end.
     */
    private static List<JsonNode> counterparts(ArrayNode list, ArrayNode others, String mergeKey) {
        Map<Object, Deque<JsonNode>> unpaired = new HashMap<>();
        for (JsonNode other : others) {
            unpaired.computeIfAbsent(ListMerge.identity(other, mergeKey), key -> new ArrayDeque<>()).add(other);
        }
        List<JsonNode> found = new ArrayList<>(list.size());
        for (int i = list.size() - 1; i >= 0; i--) {
            Deque<JsonNode> candidates = unpaired.get(ListMerge.identity(list.get(i), mergeKey));
            found.add(candidates == null || candidates.isEmpty() ? MissingNode.getInstance() : candidates.removeLast());
        }
        return found.reversed();
    }

    private static ArrayNode keys(ArrayNode list, String mergeKey) {
        ArrayNode keys = list.arrayNode(list.size());
        list.forEach(element -> keys.add(key(element, mergeKey)));
        return keys;
    }

    private static ObjectNode key(JsonNode element, String mergeKey) {
        return JsonNodes.FACTORY.objectNode().set(mergeKey, element.get(mergeKey));
    }

    private static void setUnlessEmpty(ObjectNode patch, String name, ArrayNode list) {
        if (!list.isEmpty()) {
            patch.set(name, list);
        }
    }

    /** Compares integers by value, because decoders differ in the node types that they create. */
    private static boolean same(JsonNode one, JsonNode other) {
        return one.equals((a, b) -> ListMerge.identity(a, null).equals(ListMerge.identity(b, null)) ? 0 : 1, other);
    }
}
