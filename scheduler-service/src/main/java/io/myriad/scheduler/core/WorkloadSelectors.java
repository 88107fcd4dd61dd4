package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.Requirement;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.scheduler.model.PodTemplate;
import io.myriad.scheduler.model.Workload;

/**
 * The selectors of Services and workload controllers, from which the selector of a pod's default topology spread
 * constraints is derived.
 */
final class WorkloadSelectors {
    private static final class Namespace {
        final Map<String, LabelSelector> services = new HashMap<>();
        final Map<Workload, LabelSelector> workloads = new HashMap<>();
        long epoch;
    }

    private final Map<String, Namespace> namespaces = new HashMap<>();
    private final SelectorIndex<String> servicesBySelector = new SelectorIndex<>();
    /** Shared by all namespaces, so that one that is dropped and returns repeats no epoch. */
    private long lastEpoch;

    /** Returns a counter that changes whenever the default selectors in this namespace may change. */
    long epoch(String namespace) {
        Namespace known = namespaces.get(namespace);
        return known == null ? 0 : known.epoch;
    }

    /** Returns the number of selectors that the index has tested. */
    long examined() {
        return servicesBySelector.examined();
    }

    /** Sets a Service's selector; null if the Service was deleted or has none. */
    void setService(String namespace, String name, @Nullable Map<String, String> selector) {
        Namespace target = namespaces.computeIfAbsent(namespace, added -> new Namespace());
        LabelSelector now = selector == null ? null : LabelSelector.ofLabels(selector);
        LabelSelector before = now == null ? target.services.remove(name) : target.services.put(name, now);
        if (!Objects.equals(before, now)) {
            if (before != null) {
                servicesBySelector.remove(namespace, before, name);
            }
            if (now != null) {
                servicesBySelector.add(namespace, now, name);
            }
            target.epoch = ++lastEpoch;
        }
        dropIfEmpty(namespace, target);
    }

    /** Sets a workload controller's selector; null if it was deleted. */
    void setWorkload(String namespace, Workload workload, @Nullable LabelSelector selector) {
        Namespace target = namespaces.computeIfAbsent(namespace, added -> new Namespace());
        LabelSelector before = selector == null
                ? target.workloads.remove(workload)
                : target.workloads.put(workload, selector);
        if (!Objects.equals(before, selector)) {
            target.epoch = ++lastEpoch;
        }
        dropIfEmpty(namespace, target);
    }

    private void dropIfEmpty(String name, Namespace namespace) {
        if (namespace.services.isEmpty() && namespace.workloads.isEmpty()) {
            namespaces.remove(name);
        }
    }

    /**
     * Returns a template's default selector: the conjunction of the selectors of its controller and of all Services
     * that select it. Returns {@link LabelSelector#everything()} if there are none.
     */
    LabelSelector defaultSelector(PodTemplate template) {
        Namespace namespace = namespaces.get(template.namespace());
        if (namespace == null) {
            return LabelSelector.everything();
        }
        List<Requirement> requirements = servicesBySelector.selecting(template.namespace(), template.labels()).stream()
                .map(namespace.services::get).flatMap(selector -> selector.requirements().stream()).distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        LabelSelector own = template.workload() == null ? null : namespace.workloads.get(template.workload());
        if (own != null) {
            for (Requirement requirement : own.requirements()) {
                if (!requirements.contains(requirement)) {
                    requirements.add(requirement);
                }
            }
        }
        return LabelSelector.of(requirements);
    }
}
