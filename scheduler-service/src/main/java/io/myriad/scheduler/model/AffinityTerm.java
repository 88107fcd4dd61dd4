package io.myriad.scheduler.model;

import java.util.Map;
import java.util.Set;

import io.myriad.api.selector.LabelSelector;

/**
 * A pod affinity or anti-affinity term.
 *
 * @param namespaces the namespaces of the target pods
 * @param namespaceSelector selects further namespaces by label
 * @param selector selects the target pods
 * @param topologyKey the node label that defines the topology domains
 */
public record AffinityTerm(Set<String> namespaces, LabelSelector namespaceSelector, LabelSelector selector,
        String topologyKey) {
    public AffinityTerm {
        namespaces = Set.copyOf(namespaces);
    }

    /**
     * Whether the term matches a pod.
     *
     * @param namespaceLabels the labels of the pod's namespace; empty if it is unknown
     */
    public boolean matches(String namespace, Map<String, String> namespaceLabels, Map<String, String> labels) {
        return (namespaces.contains(namespace) || namespaceSelector.matches(namespaceLabels))
                && selector.matches(labels);
    }

    /** Whether matching depends on namespace labels. */
    public boolean selectsNamespaces() {
        return !namespaceSelector.isNothing() && !namespaceSelector.isEverything();
    }
}
