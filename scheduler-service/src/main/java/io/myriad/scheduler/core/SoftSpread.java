package io.myriad.scheduler.core;

import java.util.List;

/**
 * The raw PodTopologySpread score for one scheduling cycle: the number of matching pods in a node's domain, summed over
 * the soft constraints. Each constraint is weighted by the logarithm of its number of domains among the feasible nodes,
 * so that a few large domains (zones) do not outweigh many small ones (hosts).
 */
final class SoftSpread {
    /** The raw score of a node that lacks a required topology key. It scores 0 and is excluded from normalization. */
    static final long IGNORED = -1;

    private final List<PodClass.SoftConstraint> constraints;
    private final boolean needsAllLabels;
    private final double[] weights;
    private final int[] seen;
    private int round;
    private int[] marks = new int[0];

    /** @param pods a pod class with soft constraints */
    SoftSpread(PodClass pods) {
        this.constraints = pods.softSpread;
        this.needsAllLabels = pods.spreadNeedsLabels;
        this.weights = new double[constraints.size()];
        this.seen = new int[constraints.size()];
    }

    /** Counts the domains among the feasible nodes. Called once before {@link #rawScore}. */
    void prepare(NodeState[] feasible, int count) {
        for (int i = 0; i < constraints.size(); i++) {
            seen[i] = 0;
            PodClass.SoftConstraint constraint = constraints.get(i);
            round++;
            if (!constraint.perNode() && marks.length < constraint.topology().bound() + 1) {
                marks = new int[constraint.topology().bound() + 1];
                round = 1;
            }
            for (int j = 0; j < count; j++) {
                int node = feasible[j].id;
                if (!ignored(node)) {
                    int domain = constraint.topology().domainOf(node) + 1; // nodes without the label form one more domain
                    if (constraint.perNode()) {
                        seen[i]++;
                    } else if (marks[domain] != round) {
                        marks[domain] = round;
                        seen[i]++;
                    }
                }
            }
            weights[i] = Math.log(seen[i] + 2.0);
        }
    }

    private boolean ignored(int node) {
        if (needsAllLabels) {
            for (int i = 0; i < constraints.size(); i++) {
                if (constraints.get(i).topology().domainOf(node) == Topology.NO_DOMAIN) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns a node's raw score, or {@link #IGNORED}. */
    long rawScore(int node) {
        if (ignored(node)) {
            return IGNORED;
        }
        double score = 0;
        for (int i = 0; i < weights.length; i++) {
            PodClass.SoftConstraint constraint = constraints.get(i);
            if (constraint.topology().domainOf(node) != Topology.NO_DOMAIN) {
                int pods = 0;
                if (constraint.onNode() != null) {
                    pods = constraint.onNode().onNode(node);
                } else if (constraint.inDomain() != null) {
                    pods = constraint.inDomain().inDomainOf(node);
                }
                score += pods * weights[i] + (constraint.maxSkew() - 1);
            }
        }
        return Math.round(score);
    }
}
