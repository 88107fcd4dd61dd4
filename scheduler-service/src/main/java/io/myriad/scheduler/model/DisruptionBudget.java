package io.myriad.scheduler.model;

import java.util.HashSet;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;

/**
 * The cached fields of a PodDisruptionBudget.
 *
 * @param selector selects pods in the budget's namespace; an empty selector matches none
 * @param allowed {@code status.disruptionsAllowed}
 * @param disrupted the names in {@code status.disruptedPods}, whose evictions are already accounted for
 */
public record DisruptionBudget(String namespace, String name, LabelSelector selector, int allowed,
        Set<String> disrupted) {
    public DisruptionBudget {
        disrupted = Set.copyOf(disrupted);
    }

    public static DisruptionBudget read(JsonNode budget) {
        JsonNode metadata = budget.path("metadata");
        Set<String> disrupted = new HashSet<>();
        budget.path("status").path("disruptedPods").forEachEntry((name, time) -> disrupted.add(name));
        return new DisruptionBudget(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                LabelSelector.of(budget.path("spec").get("selector")),
                budget.path("status").path("disruptionsAllowed").asInt(0), disrupted);
    }

    /** Whether evicting the pod counts against the budget. */
    public boolean covers(Pod pod) {
        return namespace.equals(pod.namespace()) && !selector.isEverything()
                && selector.matches(pod.template().labels()) && !disrupted.contains(pod.name());
    }
}
