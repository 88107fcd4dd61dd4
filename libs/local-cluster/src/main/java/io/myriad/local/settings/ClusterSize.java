package io.myriad.local.settings;

import java.util.EnumMap;
import java.util.Map;

import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;

/**
 * The nodes of a cluster, and the number of each service's replicas.
 *
 * @param pools the simulated nodes
 * @param stores the store members, 1, 3 or 5
 * @param apiservers the API servers, 1 or more
 * @param controllers the controller replicas, 0 or more
 * @param schedulers the scheduler replicas, 0 or more
 * @param simulators the processes that share the simulated nodes; 0 only without nodes
 * @param separate whether a separate process per service was requested
 */
public record ClusterSize(NodePools pools, int stores, int apiservers, int controllers, int schedulers, int simulators,
        boolean separate) {
    /** The nodes of the default pool are named {@code node-0}, {@code node-1}, and so on. */
    public static final String NODE_NAME_PREFIX = "node-";
    /** The defaults of the simulator's flags of these names. */
    public static final Map<String, String> NODE_RESOURCES = Map.of("cpu", "32", "memory", "256Gi", "pods", "110");

    /** Creates the size of a cluster that defines no pools, and has a simulator only if it has nodes. */
    public ClusterSize(int nodes, int stores, int apiservers, int controllers, int schedulers, boolean separate) {
        this(NodePools.of(defaultPool(nodes)), stores, apiservers, controllers, schedulers, Math.min(nodes, 1),
                separate);
    }

    /** Returns the default pool as it is without a definition. */
    public static NodePool defaultPool(int nodes) {
        return NodePool.ofDefault(nodes, NODE_NAME_PREFIX);
    }

    /** Returns the number of nodes in all pools. */
    public int nodes() {
        return pools.nodes();
    }

    /** Whether there is more to say about the nodes than their number. */
    public boolean definesPools() {
        return !pools.equals(NodePools.of(defaultPool(nodes())));
    }

    /**
     * Whether all services share one process: if each has at most one replica and separate processes were not
     * requested.
     */
    public boolean inOneProcess() {
        return !separate && stores == 1 && apiservers == 1 && controllers <= 1 && schedulers <= 1 && simulators <= 1;
    }

    /** Returns a copy with other pools, and with at least one simulator. */
    public ClusterSize with(NodePools changed) {
        return new ClusterSize(changed, stores, apiservers, controllers, schedulers, Math.max(1, simulators), separate);
    }

    /** Creates a size from validated setting values, using defaults for missing ones. */
    public static ClusterSize of(Map<Setting, String> values, NodePools pools) {
        return new ClusterSize(pools, number(values, Setting.STORES), number(values, Setting.APISERVERS),
                number(values, Setting.CONTROLLERS), number(values, Setting.SCHEDULERS),
                number(values, Setting.SIMULATORS),
                Boolean.parseBoolean(ClusterSettings.text(values, Setting.SEPARATE)));
    }

    /** Returns the settings for {@link #of}, and the size of the default pool. */
    public Map<Setting, String> values() {
        Map<Setting, String> values = new EnumMap<>(Setting.class);
        values.put(Setting.NODES, Integer.toString(pools.defaultPool().count()));
        values.put(Setting.STORES, Integer.toString(stores));
        values.put(Setting.APISERVERS, Integer.toString(apiservers));
        values.put(Setting.CONTROLLERS, Integer.toString(controllers));
        values.put(Setting.SCHEDULERS, Integer.toString(schedulers));
        values.put(Setting.SIMULATORS, Integer.toString(simulators));
        values.put(Setting.SEPARATE, Boolean.toString(separate));
        return values;
    }

    private static int number(Map<Setting, String> values, Setting setting) {
        return Integer.parseInt(ClusterSettings.text(values, setting));
    }
}
