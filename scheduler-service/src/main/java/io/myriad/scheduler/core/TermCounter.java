package io.myriad.scheduler.core;

import java.util.Arrays;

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
    private long[] sums = new long[0];
    private int templates;

    TermCounter(AffinityTerm term, Topology topology) {
        this.term = term;
        this.topology = topology;
    }

    /** Returns the sum for the node's domain, or 0 if the node has no domain. */
    long inDomainOf(int node) {
        int domain = topology.domainOf(node);
        return domain >= 0 && domain < sums.length ? sums[domain] : 0;
    }

    void add(int node, long weight) {
        int domain = topology.domainOf(node);
        if (domain >= 0 && weight != 0) {
            if (domain >= sums.length) {
                sums = Arrays.copyOf(sums, Math.max(domain + 1, topology.bound()));
            }
            sums[domain] += weight;
        }
    }

    /** Adjusts the number of templates with this term, and returns whether any remain. */
    boolean held(int delta) {
        templates += delta;
        return templates > 0;
    }
}
