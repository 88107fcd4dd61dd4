package io.myriad.controller.podautoscaler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.Requirement;
import io.myriad.control.informer.ObjectKey;

/**
 * Finds the autoscalers that select a pod without testing every selector. Each is indexed by one label that it
 * requires; selectors without such a label are tested for every pod of their namespace. Thread-safe.
 */
final class SelectorIndex {
    private record Entry(LabelSelector selector, String place) {}

    private final Map<ObjectKey, Entry> entries = new ConcurrentHashMap<>();
    private final Map<String, Set<ObjectKey>> places = new ConcurrentHashMap<>();

    void put(ObjectKey autoscaler, LabelSelector selector) {
        Entry before = entries.get(autoscaler);
        if (before != null && before.selector.equals(selector)) {
            return;
        }
        remove(autoscaler);
        String place = anywhere(autoscaler.namespace());
        for (Requirement requirement : selector.requirements()) {
            boolean wantsValues = requirement.operator() == Requirement.Operator.EQUALS
                    || requirement.operator() == Requirement.Operator.IN;
            if (wantsValues && requirement.values().size() == 1) {
                place = place(autoscaler.namespace(), requirement.key(), requirement.values().iterator().next());
                break;
            }
        }
        places.computeIfAbsent(place, any -> ConcurrentHashMap.newKeySet()).add(autoscaler);
        entries.put(autoscaler, new Entry(selector, place));
    }

    void remove(ObjectKey autoscaler) {
        Entry before = entries.remove(autoscaler);
        if (before != null) {
            places.computeIfPresent(before.place, (place, autoscalers) -> {
                autoscalers.remove(autoscaler);
                return autoscalers.isEmpty() ? null : autoscalers;
            });
        }
    }

    /** Returns the autoscalers that select a pod with these labels. */
    List<ObjectKey> selecting(String namespace, Map<String, String> labels) {
        List<ObjectKey> found = new ArrayList<>();
        collect(anywhere(namespace), labels, found);
        labels.forEach((key, value) -> collect(place(namespace, key, value), labels, found));
        return found;
    }

    private void collect(String place, Map<String, String> labels, List<ObjectKey> found) {
        for (ObjectKey autoscaler : places.getOrDefault(place, Set.of())) {
            Entry entry = entries.get(autoscaler);
            if (entry != null && entry.selector.matches(labels)) {
                found.add(autoscaler);
            }
        }
    }

    private static String anywhere(String namespace) {
        return namespace + "/";
    }

    private static String place(String namespace, String key, String value) {
        return namespace + "/" + key + "=" + value;
    }
}
