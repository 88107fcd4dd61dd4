package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.List;

import io.myriad.scheduler.model.PodTemplate;

/**
 * The pods of one template: their number per node, and every counter that counts them. Selectors are matched once, when
 * the template is first seen, so adding a pod needs no matching.
 */
final class TemplateState {
    final PodTemplate template;
    final int[] scalarNumbers;
    final long[] scalarAmounts;
    /** The number of non-terminating pods per node. */
    final IntCounts staying = new IntCounts();
    /** The number of terminating pods per node. */
    final IntCounts terminating = new IntCounts();
    /** The counters that count these pods. */
    final List<PodCounter> countedBy = new ArrayList<>(2);
    /** The counters of this template's own affinity terms, one per term. */
    final List<TermCounter.Share> holds = new ArrayList<>(0);
    int pods;
    /** The number of {@link PodClass}es that reference this state, which retain it even without pods. */
    int users;

    TemplateState(PodTemplate template, ResourceNumbers numbers) {
        this.template = template;
        var scalars = template.requests().resources().scalars();
        this.scalarNumbers = new int[scalars.size()];
        this.scalarAmounts = new long[scalars.size()];
        int i = 0;
        for (var scalar : scalars.entrySet()) {
            scalarNumbers[i] = numbers.of(scalar.getKey());
            scalarAmounts[i++] = scalar.getValue();
        }
    }

    void count(int node, boolean ending, int delta) {
        pods += delta;
        (ending ? terminating : staying).add(node, delta);
        for (int i = 0; i < countedBy.size(); i++) {
            PodCounter counter = countedBy.get(i);
            if (!ending || !counter.matcher.skipsTerminating()) {
                counter.add(node, delta);
            }
        }
        for (int i = 0; i < holds.size(); i++) {
            TermCounter.Share share = holds.get(i);
            share.counter().add(node, share.weight() * delta);
        }
    }

    /**
     * Subtracts a node's pods from the per-domain counts or adds them back, before and after a change of the node's
     * labels.
     */
    void shift(int node, int sign) {
        int stay = staying.get(node);
        int end = terminating.get(node);
        for (PodCounter counter : countedBy) {
            counter.shift(node, sign * (counter.matcher.skipsTerminating() ? stay : stay + end));
        }
        for (TermCounter.Share share : holds) {
            share.counter().add(node, sign * share.weight() * (stay + end));
        }
    }
}
