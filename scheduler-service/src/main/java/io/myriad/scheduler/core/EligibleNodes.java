package io.myriad.scheduler.core;

import java.util.BitSet;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.taint.Toleration;
import io.myriad.scheduler.model.Node;

/**
 * The eligible nodes of a topology spread constraint, as a bit set: nodes with all the pod's topology keys that,
 * depending on the node inclusion policies, also match its node affinity and tolerations. Constraints with equal rules
 * share an instance.
 */
final class EligibleNodes {
    /**
     * The rules for eligible nodes.
     *
     * @param keys the labels that a node must have
     * @param tolerations the pod's tolerations, or null if taints are ignored
     */
    record Rules(List<String> keys, NodeRequirement requirement,
            @Nullable List<Toleration> tolerations) {}

    final Rules rules;
    private final BitSet open = new BitSet();
    private int users;

    EligibleNodes(Rules rules) {
        this.rules = rules;
    }

    boolean isOpen(int node) {
        return open.get(node);
    }

    /** Updates the eligibility of a node. */
    void set(int id, Node node) {
        open.set(id, admits(node));
    }

    void clear(int id) {
        open.clear(id);
    }

    private boolean admits(Node node) {
        for (int i = 0; i < rules.keys().size(); i++) {
            if (!node.labels().containsKey(rules.keys().get(i))) {
                return false;
            }
        }
        return rules.requirement().matches(node.name(), node.labels())
                && (rules.tolerations() == null || Toleration.allowsScheduling(rules.tolerations(), node.taints()));
    }

    /** Adjusts the reference count, and returns whether the instance is still in use. */
    boolean used(int delta) {
        users += delta;
        return users > 0;
    }
}
