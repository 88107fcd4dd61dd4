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
    static int absoluteScore(PodClass pods, NodeState node, ClusterState cluster) {
        Profile profile = pods.profile;
        int score = profile.weights().fit() * (pods.usesDefaultFitScore
                ? leastAllocated(pods, node)
                : ResourceScorer.fit(pods, node, cluster.resources));
        score += profile.weights().balance() * (pods.usesDefaultBalanceScore
                ? balanced(pods, node)
                : ResourceScorer.balance(pods, node, cluster.resources));
        if (!pods.knownImages.isEmpty()) {
            score += profile.weights().images()
                    * Images.score(node, pods.knownImages, pods.template.images().size(), cluster.nodes());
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
     * Returns the BalancedAllocation score for CPU and memory.
     */
    private static int balanced(PodClass pods, NodeState node) {
        long milliCpu = pods.template.requests().resources().milliCpu();
        long memoryBytes = pods.template.requests().resources().memoryBytes();
        if (milliCpu == 0 && memoryBytes == 0) {
            return 0;
        }
        long with = balance(node, node.usedMilliCpu + milliCpu, node.usedMemoryBytes + memoryBytes);
        long without = balance(node, node.usedMilliCpu, node.usedMemoryBytes);
        return pods.profile.balanced().score(with, without);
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
    static int nodeAffinityScore(PodClass pods, Node node) {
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
    static long podAffinityScore(PodClass pods, int node) {
        long sum = 0;
        for (int i = 0; i < pods.preferredTerms.size(); i++) {
            PodClass.PreferredTerm rawAffinity = pods.preferredTerms.get(i);
            sum += (long) rawAffinity.weight() * rawAffinity.pods().inDomainOf(node);
        }
        for (int i = 0; i < pods.existingPreferredTerms.size(); i++) {
            sum += pods.existingPreferredTerms.get(i).inDomainOf(node);
        }
        for (int i = 0; i < pods.existingRequiredAffinity.size(); i++) {
            sum += pods.profile.affinity().requiredWeight() * pods.existingRequiredAffinity.get(i).inDomainOf(node);
        }
        return sum;
    }

    /**
     * Normalizes a node's TaintToleration, NodeAffinity, PodTopologySpread and InterPodAffinity scores, and returns
     * their weighted sum.
     */
    static long normalizedScore(Profile.Weights weights, Ranges ranges, int discouraged, int preference,
            long spreadScore,
            long rawAffinity) {
        long taint = ranges.maxIntolerableTaints == 0
                ? MAX_SCORE
                : MAX_SCORE - MAX_SCORE * discouraged / ranges.maxIntolerableTaints;
        long affinity = ranges.maxNodeAffinity == 0 ? 0 : MAX_SCORE * preference / ranges.maxNodeAffinity;
        long podAffinity = ranges.maxPodAffinity == ranges.minPodAffinity
                ? 0
                : (long) (MAX_SCORE * ((double) (rawAffinity - ranges.minPodAffinity)
                        / (double) (ranges.maxPodAffinity - ranges.minPodAffinity)));
        return weights.taints() * taint + weights.nodeAffinity() * affinity
                + weights.spread() * spread(ranges, spreadScore)
                + weights.podAffinity() * podAffinity;
    }

    /**
     * Normalizes the PodTopologySpread score: fewer matching pods score higher. See {@link SoftSpread} for the raw
     * score.
     */
    private static long spread(Ranges ranges, long spreadScore) {
        if (!ranges.spreads || spreadScore == SoftSpread.IGNORED) {
            return 0;
        }
        return ranges.maxSpread == 0
                ? MAX_SCORE
                : MAX_SCORE * (ranges.maxSpread + ranges.minSpread - spreadScore) / ranges.maxSpread;
    }

    /** The minimum and maximum raw scores over the feasible nodes, for normalization. */
    static final class Ranges {
        int maxIntolerableTaints;
        int maxNodeAffinity;
        boolean spreads;
        long minSpread = Long.MAX_VALUE;
        long maxSpread;
        long minPodAffinity = Long.MAX_VALUE;
        long maxPodAffinity = Long.MIN_VALUE;

        void add(int discouraged, int preference, long spreadScore, long rawAffinity) {
            maxIntolerableTaints = Math.max(maxIntolerableTaints, discouraged);
            maxNodeAffinity = Math.max(maxNodeAffinity, preference);
            minPodAffinity = Math.min(minPodAffinity, rawAffinity);
            maxPodAffinity = Math.max(maxPodAffinity, rawAffinity);
            if (spreadScore != SoftSpread.IGNORED) {
                minSpread = Math.min(minSpread, spreadScore);
                maxSpread = Math.max(maxSpread, spreadScore);
            }
        }
    }
}
