package io.myriad.cli.settings;

import java.util.EnumMap;
import java.util.Map;

/**
 * The number of nodes and of each service's replicas in a cluster.
 *
 * @param nodes the simulated nodes, 0 or more
 * @param stores the store members, 1 or 3
 * @param apiservers the API servers, 1 or more
 * @param controllers the controller replicas, 0 or more
 * @param schedulers the scheduler replicas, 0 or more
 * @param separate whether a separate process per service was requested
 */
public record ClusterSize(int nodes, int stores, int apiservers, int controllers, int schedulers, boolean separate) {

    /**
     * Whether all services share one process: if each has at most one replica and separate processes were not
     * requested.
     */
    public boolean inOneProcess() {
        return !separate && stores == 1 && apiservers == 1 && controllers <= 1 && schedulers <= 1;
    }

    /** Returns a copy with another number of nodes. */
    public ClusterSize withNodes(int number) {
        return new ClusterSize(number, stores, apiservers, controllers, schedulers, separate);
    }

    /** Creates a size from validated setting values, using defaults for missing ones. */
    public static ClusterSize of(Map<Setting, String> values) {
        return new ClusterSize(number(values, Setting.NODES), number(values, Setting.STORES),
                number(values, Setting.APISERVERS),
                number(values, Setting.CONTROLLERS), number(values, Setting.SCHEDULERS),
                Boolean.parseBoolean(ClusterSettings.text(values, Setting.SEPARATE)));
    }

    /** The inverse of {@link #of}. */
    public Map<Setting, String> values() {
        Map<Setting, String> values = new EnumMap<>(Setting.class);
        values.put(Setting.NODES, Integer.toString(nodes));
        values.put(Setting.STORES, Integer.toString(stores));
        values.put(Setting.APISERVERS, Integer.toString(apiservers));
        values.put(Setting.CONTROLLERS, Integer.toString(controllers));
        values.put(Setting.SCHEDULERS, Integer.toString(schedulers));
        values.put(Setting.SEPARATE, Boolean.toString(separate));
        return values;
    }

    private static int number(Map<Setting, String> values, Setting setting) {
        return Integer.parseInt(ClusterSettings.text(values, setting));
    }
}
