package io.myriad.scheduler.core;

import java.util.List;
import java.util.Set;

import io.myriad.api.selector.SelectorIndex;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.PodTemplate;

/** Finds the items whose affinity term may match a template. The caller tests the terms' namespace selectors. */
final class TermIndex<T> {
    /** Stands for all namespaces, for terms with a namespace selector. */
    private static final String ANY = "";

    private final SelectorIndex<T> index = new SelectorIndex<>();

    void add(AffinityTerm term, T item) {
        namespaces(term).forEach(namespace -> index.add(namespace, term.selector(), item));
    }

    void remove(AffinityTerm term, T item) {
        namespaces(term).forEach(namespace -> index.remove(namespace, term.selector(), item));
    }

    /** Returns a mutable list. */
    List<T> candidates(PodTemplate template) {
        List<T> found = index.selecting(ANY, template.labels());
        if (!template.namespace().equals(ANY)) {
            found.addAll(index.selecting(template.namespace(), template.labels()));
        }
        return found;
    }

    long examined() {
        return index.examined();
    }

    private static Set<String> namespaces(AffinityTerm term) {
        return term.namespaceSelector().isNothing() ? term.namespaces() : Set.of(ANY);
    }
}
