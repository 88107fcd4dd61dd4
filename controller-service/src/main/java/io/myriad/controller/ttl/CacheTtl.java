package io.myriad.controller.ttl;

import java.util.List;

/**
 * The TTL for which kubelets may cache Secrets and ConfigMaps, by cluster size. The ranges overlap to avoid flapping at
 * a boundary.
 */
record CacheTtl(int nodesMin, int nodesMax, int seconds) {
    private static final List<CacheTtl> STEPS = List.of(new CacheTtl(0, 100, 0), new CacheTtl(90, 500, 15),
            new CacheTtl(450, 1_000, 30), new CacheTtl(900, 2_000, 60), new CacheTtl(1_800, Integer.MAX_VALUE, 300));
    static final CacheTtl SMALLEST = STEPS.getFirst();

    /** Returns the TTL step that follows this one for the given number of nodes. */
    CacheTtl after(int nodes) {
        int step = STEPS.indexOf(this);
        while (nodes > STEPS.get(step).nodesMax) {
            step++;
        }
        while (nodes < STEPS.get(step).nodesMin) {
            step--;
        }
        return STEPS.get(step);
    }
}
