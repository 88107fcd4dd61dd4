package io.myriad.scheduler.core;

import java.util.List;

import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.PreferredNodeTerm;
import io.myriad.scheduler.model.Requests;

/**
 * The score plugins, with kube-scheduler's formulas and the profile's weights. Some scores are absolute; others are
 * normalized to 0..100 over all feasible nodes.
 */
final class NodeScorer {
    static final long MAX_SCORE = 100;

    private NodeScorer() {}

    /**
     * Returns the weighted sum of the scores that need no normalization: NodeResourcesFit,
     * NodeResourcesBalancedAllocation and ImageLocality.
     */
    static int own(PodClass pods, NodeState node, ClusterState cluster) {
        Profile profile = pods.profile;
        int score = profile.weights().fit() * (pods.scoresFree
                ? leastAllocated(pods, node)
                : ResourceScorer.fit(pods, node, cluster.resources));
        score += profile.weights().balance() * (pods.balancesTwo
                ? balanced(pods, node)
                : ResourceScorer.balance(pods, node, cluster.resources));
        List<String> images = pods.template.images();
        Node spec = node.node;
        if (spec != null && !spec.images().isEmpty() && !images.isEmpty()) {
            score += profile.weights().images() * cluster.images.score(spec, images, cluster.nodes());
        }
        return score;
    }

    /** Returns the LeastAllocated score: the average percentage of CPU and memory that stays free. */
    private static int leastAllocated(PodClass pods, NodeState node) {
        Requests requests = pods.template.requests();
        long sum = 0;
        int parts = 0;
        if (node.allocatableMilliCpu != 0) {
            sum += free(node.scoredMilliCpu + requests.ownMilliCpu(), node.allocatableMilliCpu);
            parts++;
        }
        if (node.allocatableMemoryBytes != 0) {
            sum += free(node.scoredMemoryBytes + requests.ownMemoryBytes(), node.allocatableMemoryBytes);
            parts++;
        }
        return parts == 0 ? 0 : (int) (sum / parts);
    }

    private static long free(long used, long capacity) {
        return used > capacity ? 0 : (capacity - used) * MAX_SCORE / capacity;
    }

    /**
     * Returns the BalancedAllocation score: how much the pod improves the balance of CPU and memory usage, with 75 for
     * no change.
     */
    private static int balanced(PodClass pods, NodeState node) {
        long milliCpu = pods.template.requests().resources().milliCpu();
        long memoryBytes = pods.template.requests().resources().memoryBytes();
        if (milliCpu == 0 && memoryBytes == 0) {
            return 0;
        }
        long with = balance(node, node.usedMilliCpu + milliCpu, node.usedMemoryBytes + memoryBytes);
        long without = balance(node, node.usedMilliCpu, node.usedMemoryBytes);
        return (int) (MAX_SCORE / 2 + (MAX_SCORE / 2 + with - without) / 2);
    }

    private static long balance(NodeState node, long milliCpu, long memoryBytes) {
        if (node.allocatableMilliCpu == 0 || node.allocatableMemoryBytes == 0) {
            return MAX_SCORE; // a single resource is always balanced
        }
        double cpu = Math.min((double) milliCpu / node.allocatableMilliCpu, 1);
        double memory = Math.min((double) memoryBytes / node.allocatableMemoryBytes, 1);
        double deviation = Math.abs((cpu - memory) / 2);
        return (long) ((1 - deviation) * MAX_SCORE);
    }

    /** Returns the total weight of the pod's preferred node affinity terms that the node matches. */
    static int preference(PodClass pods, Node node) {
        List<PreferredNodeTerm> terms = pods.preferredNodes;
        int sum = 0;
        for (int i = 0; i < terms.size(); i++) {
            if (terms.get(i).term().matches(node.name(), node.labels())) {
                sum += terms.get(i).weight();
            }
        }
        return sum;
    }

    /**
     * Returns the raw InterPodAffinity score: the pod's preferred terms, plus the terms of existing pods that match it.
     */
    static long pull(PodClass pods, int node) {
        long sum = 0;
        for (int i = 0; i < pods.pulls.size(); i++) {
            PodClass.Pull pull = pods.pulls.get(i);
            sum += (long) pull.weight() * pull.pods().around(node);
        }
        for (int i = 0; i < pods.drawn.size(); i++) {
            sum += pods.drawn.get(i).around(node);
        }
        for (int i = 0; i < pods.wanted.size(); i++) {
            sum += pods.profile.affinity().requiredWeight() * pods.wanted.get(i).around(node);
        }
        return sum;
    }

    /**
     * Normalizes a node's TaintToleration, NodeAffinity, PodTopologySpread and InterPodAffinity scores, and returns
     * their weighted sum.
     */
    static long relative(Profile.Weights weights, Ranges ranges, int discouraged, int preference, long crowd,
            long pull) {
        long taint = ranges.mostDiscouraged == 0
                ? MAX_SCORE
                : MAX_SCORE - MAX_SCORE * discouraged / ranges.mostDiscouraged;
        long affinity = ranges.mostPreferred == 0 ? 0 : MAX_SCORE * preference / ranges.mostPreferred;
        long podAffinity = ranges.mostPulled == ranges.leastPulled
                ? 0
                : (long) (MAX_SCORE * ((double) (pull - ranges.leastPulled)
                        / (double) (ranges.mostPulled - ranges.leastPulled)));
        return weights.taints() * taint + weights.nodeAffinity() * affinity + weights.spread() * spread(ranges, crowd)
                + weights.podAffinity() * podAffinity;
    }

    /**
     * Normalizes the PodTopologySpread score: fewer matching pods score higher. See {@link SoftSpread} for the raw
     * score.
     */
    private static long spread(Ranges ranges, long crowd) {
        if (!ranges.spreads || crowd == SoftSpread.IGNORED) {
            return 0;
        }
        return ranges.mostCrowded == 0
                ? MAX_SCORE
                : MAX_SCORE * (ranges.mostCrowded + ranges.leastCrowded - crowd) / ranges.mostCrowded;
    }

    /** The minimum and maximum raw scores over the feasible nodes, for normalization. */
    static final class Ranges {
        int mostDiscouraged;
        int mostPreferred;
        boolean spreads;
        long leastCrowded = Long.MAX_VALUE;
        long mostCrowded;
        long leastPulled = Long.MAX_VALUE;
        long mostPulled = Long.MIN_VALUE;

        void add(int discouraged, int preference, long crowd, long pull) {
            mostDiscouraged = Math.max(mostDiscouraged, discouraged);
            mostPreferred = Math.max(mostPreferred, preference);
            leastPulled = Math.min(leastPulled, pull);
            mostPulled = Math.max(mostPulled, pull);
            if (crowd != SoftSpread.IGNORED) {
                leastCrowded = Math.min(leastCrowded, crowd);
                mostCrowded = Math.max(mostCrowded, crowd);
            }
        }
    }
}
