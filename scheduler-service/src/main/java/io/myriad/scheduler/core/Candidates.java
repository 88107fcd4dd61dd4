package io.myriad.scheduler.core;

import java.util.Arrays;

import io.myriad.model.taint.Toleration;

/**
 * The candidate nodes of a pod equivalence class, with the filter and score results that stay valid while a node is
 * unchanged. The next pod of the class compares node versions instead of evaluating again; a placement invalidates only
 * one node out of hundreds.
 *
 * <p>Nodes that fail a filter on static node properties are omitted. The list is discarded when such a property of any
 * node changes.
 */
final class Candidates {
    private static final int INITIAL = 64;
    /** The absolute score of an entry that has not been feasible since its node changed. */
    private static final int UNSCORED = Integer.MIN_VALUE;

    NodeState[] nodes = new NodeState[INITIAL];
    long[] seen = new long[INITIAL];
    /** Whether each node passes the resource, port and disk filters. Topology filters run for every pod. */
    boolean[] fits = new boolean[INITIAL];
    /** This and the next two arrays are valid after {@link #score}. */
    int[] absoluteScores = new int[INITIAL];
    int[] intolerableTaints = new int[INITIAL];
    int[] preference = new int[INITIAL];
    int size;
    /**
     * The position in the cluster's node order where the search started. {@link #scanned} nodes were evaluated from
     * there.
     */
    final int start;
    int scanned;
    /** Whether all nodes have been evaluated. */
    boolean complete;
    final long structureEpoch;
    final long imageEpoch;
    final long createdMillis;
    int uses;

    Candidates(int start, ClusterState cluster, long nowMillis) {
        this.start = start;
        this.structureEpoch = cluster.structureEpoch();
        this.imageEpoch = cluster.images.epoch();
        this.createdMillis = nowMillis;
    }

    /** Takes the arrays of a list that is no longer used. */
    void recycle(Candidates unused) {
        nodes = unused.nodes;
        seen = unused.seen;
        fits = unused.fits;
        absoluteScores = unused.absoluteScores;
        intolerableTaints = unused.intolerableTaints;
        preference = unused.preference;
    }

    /** Whether the list is still valid for the class. Only a sampled list expires by age or use. */
    boolean isValid(ClusterState cluster, PodClass pods, long nowMillis, int wanted) {
        return structureEpoch == cluster.structureEpoch()
                && (imageEpoch == cluster.images.epoch() || pods.knownImages.isEmpty())
                && (complete || uses <= wanted && !isOld(nowMillis));
    }

    boolean isOld(long nowMillis) {
        return nowMillis - createdMillis >= Limits.SAMPLE_LIFETIME_MILLIS;
    }

    void add(NodeState node, PodClass pods) {
        if (size == nodes.length) {
            int more = size * 2;
            nodes = Arrays.copyOf(nodes, more);
            seen = Arrays.copyOf(seen, more);
            fits = Arrays.copyOf(fits, more);
            absoluteScores = Arrays.copyOf(absoluteScores, more);
            intolerableTaints = Arrays.copyOf(intolerableTaints, more);
            preference = Arrays.copyOf(preference, more);
        }
        nodes[size] = node;
        evaluate(size++, pods);
    }

    /** Re-evaluates an entry if its node has changed. */
    void update(int index, PodClass pods) {
        if (seen[index] != nodes[index].version) {
            evaluate(index, pods);
        }
    }

    private void evaluate(int index, PodClass pods) {
        NodeState node = nodes[index];
        seen[index] = node.version;
        fits[index] = NodeFilter.rejectLoad(pods, node) == null;
        absoluteScores[index] = UNSCORED;
    }

    /** Scores a feasible entry, unless its scores are current. */
    void score(int index, PodClass pods, ClusterState cluster) {
        NodeState node = nodes[index];
        if (absoluteScores[index] == UNSCORED && node.node != null) {
            absoluteScores[index] = NodeScorer.absoluteScore(pods, node, cluster);
            intolerableTaints[index] = node.plain
                    ? 0
                    : Toleration.countIntolerablePreferNoSchedule(pods.template.tolerations(), node.node.taints());
            preference[index] = pods.preferredNodes.isEmpty()
                    ? 0
                    : NodeScorer.nodeAffinityScore(pods, node.node);
        }
    }
}
