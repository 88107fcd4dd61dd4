package io.myriad.scheduler.model;

import io.myriad.api.selector.LabelSelector;

/**
 * A topology spread constraint.
 *
 * @param maxSkew the maximum difference between the pod count of the target domain and the global minimum
 * @param topologyKey the node label that defines the domains
 * @param hard whether {@code whenUnsatisfiable} is DoNotSchedule rather than ScheduleAnyway
 * @param selector selects the counted pods in the same namespace; {@code matchLabelKeys} are merged in
 * @param minDomains with fewer eligible domains than this, the global minimum is 0
 * @param honorsAffinity whether {@code nodeAffinityPolicy} is Honor
 * @param honorsTaints whether {@code nodeTaintsPolicy} is Honor
 */
public record SpreadConstraint(int maxSkew, String topologyKey, boolean hard, LabelSelector selector, int minDomains,
        boolean honorsAffinity, boolean honorsTaints) {
    /** The hostname topology key, a special case in which each node is its own domain. */
    public static final String HOSTNAME_KEY = "kubernetes.io/hostname";
    /** The zone topology key. */
    public static final String ZONE_KEY = "topology.kubernetes.io/zone";

    /** Returns a copy with another selector. */
    public SpreadConstraint counting(LabelSelector others) {
        return new SpreadConstraint(maxSkew, topologyKey, hard, others, minDomains, honorsAffinity, honorsTaints);
    }

    /** Creates a system default constraint, which prefers an even spread of a workload's pods. */
    public static SpreadConstraint byDefault(int maxSkew, String topologyKey, LabelSelector selector) {
        return new SpreadConstraint(maxSkew, topologyKey, false, selector, 1, true, false);
    }
}
