package io.myriad.scheduler.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.SelectorIndex;

/** The cluster's PodDisruptionBudgets, indexed by their selectors. Not thread-safe. */
public final class DisruptionBudgets {
    private final Map<String, DisruptionBudget> byKey = new HashMap<>();
    private final SelectorIndex<DisruptionBudget> index = new SelectorIndex<>();

    /** Adds or updates a budget, or removes it if null. */
    public void set(String namespace, String name, @Nullable DisruptionBudget budget) {
        String key = namespace + "/" + name;
        DisruptionBudget before = budget == null ? byKey.remove(key) : byKey.put(key, budget);
        if (before != null) {
            index.remove(namespace, before.selector(), before);
        }
        if (budget != null) {
            index.add(namespace, budget.selector(), budget);
        }
    }

    /** Returns the budgets against which the pod's eviction counts. */
    public List<DisruptionBudget> covering(Pod pod) {
        return index.selecting(pod.namespace(), pod.template().labels()).stream().filter(budget -> budget.covers(pod))
                .toList();
    }
}
