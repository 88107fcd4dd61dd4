package io.myriad.scheduler.core;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import io.myriad.api.selector.LabelSelector;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.PodTemplate;

/**
 * Selects the pods that a counter counts: those that match all terms.
 *
 * @param terms at least one term; topology keys are ignored
 * @param skipsTerminating whether terminating pods are excluded
 */
record PodMatcher(List<AffinityTerm> terms, boolean skipsTerminating) {
    PodMatcher {
        terms = terms.stream().map(PodMatcher::withoutKey).toList();
    }

    private static AffinityTerm withoutKey(AffinityTerm term) {
        return term.topologyKey().isEmpty()
                ? term
                : new AffinityTerm(term.namespaces(), term.namespaceSelector(), term.selector(), "");
    }

    /** Returns the matcher for a topology spread constraint: non-terminating pods in one namespace. */
    static PodMatcher spread(String namespace, LabelSelector selector) {
        return new PodMatcher(List.of(new AffinityTerm(Set.of(namespace), LabelSelector.nothing(), selector, "")),
                true);
    }

    boolean matches(PodTemplate template, Function<String, Map<String, String>> namespaceLabels) {
        for (int i = 0; i < terms.size(); i++) {
            Map<String, String> labels = terms.get(i).selectsNamespaces()
                    ? namespaceLabels.apply(template.namespace())
                    : Map.of();
            if (!terms.get(i).matches(template.namespace(), labels, template.labels())) {
                return false;
            }
        }
        return true;
    }

    boolean selectsNamespaces() {
        return terms.stream().anyMatch(AffinityTerm::selectsNamespaces);
    }

    /** Returns a term that matches at least the pods that all terms match, as the key in indexes. */
    AffinityTerm indexedTerm() {
        AffinityTerm first = terms.getFirst();
        LabelSelector all = terms.stream().anyMatch(term -> term.selector().isNothing())
                ? LabelSelector.nothing()
                : LabelSelector.of(terms.stream().flatMap(term -> term.selector().requirements().stream()).toList());
        return new AffinityTerm(first.namespaces(), first.namespaceSelector(), all, "");
    }
}
