package io.myriad.whatif.change;

import java.util.List;
import java.util.Map;

import io.myriad.model.pool.NodePool;

/**
 * The change to simulate. Lists of strings are node selectors.
 *
 * @param addNodes the number of new nodes by pool
 * @param pools the definitions of pools that the cluster need not have
 * @param fitPools the pools in which the search for enough capacity may add nodes; empty for all
 */
public record Scenario(List<String> lose, List<String> remove, List<String> drain, Map<String, Integer> addNodes,
        Upgrade.Settings upgrade, List<NodePool> pools, List<String> fitPools) {
    /** The scenario that leaves all nodes alone. */
    public static final Scenario NONE = new Scenario(List.of(), List.of(), List.of(), Map.of(), Upgrade.Settings.NONE,
            List.of(), List.of());

    /** Returns the scenario in which these nodes are lost and nothing else happens. */
    public Scenario onlyLosing(List<String> selectors) {
        return new Scenario(selectors, List.of(), List.of(), Map.of(), Upgrade.Settings.NONE, pools, fitPools);
    }
}
