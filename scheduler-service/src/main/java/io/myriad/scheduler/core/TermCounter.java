package io.myriad.scheduler.core;

import io.myriad.scheduler.model.AffinityTerm;

/**
 * Sums the existing pods that have a given affinity term, per topology domain. The sum is how strongly a pod that
 * matches the term is attracted to, or excluded from, each domain.
 */
final class TermCounter {
    /**
     * A template's contribution to a counter.
     *
     * @param weight the amount that each of its pods adds
     */
    record Share(TermCounter counter, int weight) {}

    final AffinityTerm term;
    final Topology topology;
    private final DomainSums sums = new DomainSums();
    private int templates;

    TermCounter(AffinityTerm term, Topology topology) {
        this.term = term;
        this.topology = topology;
    }

    /** Returns the sum for the node's domain, or 0 if the node has no domain. */
    long inDomainOf(int node) {
        return sums.get(topology.domainOf(node));
    }

    void add(int node, long weight) {
        int domain = topology.domainOf(node);
        if (domain >= 0 && weight != 0) {
            sums.add(domain, weight);
        }
    }

    /** Adjusts the number of templates with this term, and returns whether any remain. */
    boolean held(int delta) {
        templates += delta;
        return templates > 0;
    }
}
