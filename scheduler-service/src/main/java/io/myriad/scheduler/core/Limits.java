package io.myriad.scheduler.core;

/** The limits of the node search. */
final class Limits {
    /** The minimum number of feasible nodes to find. In smaller clusters all nodes are evaluated. */
    static final int MIN_FEASIBLE_NODES = 100;
    /** The lower bound of the adaptive {@code percentageOfNodesToScore}. */
    static final int MIN_FEASIBLE_PERCENT = 5;
    /** A sampled candidate list expires after this time, so that all nodes are considered eventually. */
    static final long SAMPLE_LIFETIME_MILLIS = 500;
    /** Maximum number of cached pod classes; the least recently used is evicted first. */
    static final int CLASSES_MAX = 4096;
    /** Maximum number of cached candidates across all classes, at about 32 bytes each. */
    static final int CANDIDATES_MAX = 4_000_000;

    private Limits() {}

    /**
     * Returns the number of feasible nodes at which the search stops. Unless the profile sets a percentage, that is all
     * nodes of a small cluster, half of a medium one, and a share of a large one that falls to
     * {@value #MIN_FEASIBLE_PERCENT} %.
     */
    static int feasibleNodesToFind(int nodes, Profile profile) {
        if (nodes < MIN_FEASIBLE_NODES) {
            return nodes;
        }
        int percent = profile.nodesToScorePercent() > 0
                ? profile.nodesToScorePercent()
                : Math.max(50 - nodes / 125, MIN_FEASIBLE_PERCENT);
        return Math.max((int) ((long) nodes * percent / 100), MIN_FEASIBLE_NODES);
    }
}
