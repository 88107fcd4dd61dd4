package io.myriad.scheduler.core;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.device.DeviceState;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PreferredNodeTerm;
import io.myriad.scheduler.model.SpreadConstraint;

/**
 * A scheduling profile from {@code KubeSchedulerConfiguration}.
 *
 * @param schedulerName the {@code spec.schedulerName} of the pods that it schedules
 * @param filters the enabled filter plugins
 * @param weights the weights of the score plugins
 * @param nodesToScorePercent {@code percentageOfNodesToScore}; 0 to adapt it to the cluster's size
 * @param fit the arguments of NodeResourcesFit
 * @param balanced the arguments of NodeResourcesBalancedAllocation
 * @param nodes the required part of NodeAffinity's {@code addedAffinity}
 * @param preferredNodes the preferred part of NodeAffinity's {@code addedAffinity}
 * @param spread the default topology spread constraints, whose selectors are ignored; null for the system defaults
 * @param affinity the arguments of InterPodAffinity
 * @param preemption the arguments of DefaultPreemption, or null if it is disabled
 * @param volumes the arguments of VolumeBinding
 * @param devices the arguments of DynamicResources
 */
public record Profile(String schedulerName, Set<Plugin> filters, Weights weights, int nodesToScorePercent, Fit fit,
        Balance balanced, NodeRequirement nodes, List<PreferredNodeTerm> preferredNodes,
        @Nullable List<SpreadConstraint> spread, Affinity affinity, @Nullable Preemption preemption, Volumes volumes,
        Devices devices) {

    /** The multipliers for the plugins' scores of 0 to 100. A weight of 0 disables a plugin's score. */
    public record Weights(int taints, int nodeAffinity, int fit, int volumes, int spread, int podAffinity, int balance,
            int images, int devices) {
        /** Upstream's default weights. */
        public static final Weights STANDARD = new Weights(3, 2, 1, 1, 2, 2, 1, 1, 2);

        /** Whether no score plugin is enabled. */
        boolean areNone() {
            return taints + nodeAffinity + fit + volumes + spread + podAffinity + balance + images + devices == 0;
        }
    }

    /**
     * The arguments of NodeResourcesFit.
     *
     * @param ignored the extended resources that the filter ignores
     * @param ignoredGroups the ignored resource groups, matched against the part of a name before the slash
     * @param strategy the scoring strategy
     * @param weights the weight of each resource in the score
     * @param shape maps utilization to score, for {@link Strategy#RATIO}
     */
    public record Fit(Set<String> ignored, Set<String> ignoredGroups, Strategy strategy, List<ResourceWeight> weights,
            Shape shape) {
        /** The default scored resources. */
        public static final List<ResourceWeight> CPU_AND_MEMORY = List.of(new ResourceWeight("cpu", 1),
                new ResourceWeight("memory", 1));
        /** Upstream's default: LeastAllocated on CPU and memory. */
        public static final Fit STANDARD = new Fit(Set.of(), Set.of(), Strategy.LEAST, CPU_AND_MEMORY,
                Shape.LEAST_USED);

        boolean ignores(String resource) {
            return ignored.contains(resource)
                    || !ignoredGroups.isEmpty() && ignoredGroups.contains(resource.split("/", 2)[0]);
        }
    }

    /** The weight of a resource in the score. */
    public record ResourceWeight(String name, long weight) {}

    /** The scoring strategy: LeastAllocated, MostAllocated or RequestedToCapacityRatio. */
    public enum Strategy {
        LEAST, MOST, RATIO
    }

    /**
     * The arguments of InterPodAffinity, which score the terms of existing pods.
     *
     * @param requiredWeight {@code hardPodAffinityWeight}
     * @param onlyMutual {@code ignorePreferredTermsOfExistingPods}: whether they count only for pods with preferred
     *         terms of their own
     */
    public record Affinity(int requiredWeight, boolean onlyMutual) {}

    /**
     * The arguments of DefaultPreemption: the minimum number of candidate nodes, absolute and as a percentage of the
     * nodes where preemption may help.
     */
    public record Preemption(int minNodes, int minPercent) {}

    /**
     * The arguments of VolumeBinding.
     *
     * @param waitMillis the timeout for binding a pod's volumes
     * @param shape maps storage utilization to score
     */
    public record Volumes(long waitMillis, Shape shape) {}

    /**
     * The arguments of DynamicResources.
     *
     * @param searchMillis the timeout for allocating devices on one node, or 0 for none
     * @param readyMillis the timeout for a pod's devices to meet their binding conditions
     */
    public record Devices(long searchMillis, long readyMillis) {
        /** Upstream's defaults. */
        public static final Devices STANDARD = new Devices(10_000, 600_000);
    }

    /**
     * The arguments of NodeResourcesBalancedAllocation.
     *
     * @param scoresImprovement whether the score is the pod's improvement of the balance, with 75 for no change, or else the resulting balance
     */
    public record Balance(List<String> resources, boolean scoresImprovement) {
        /** Returns the score, given a node's balance with and without the pod. */
        int score(long with, long without) {
            return (int) (scoresImprovement
                    ? NodeScorer.MAX_SCORE / 2 + (NodeScorer.MAX_SCORE / 2 + with - without) / 2
                    : with);
        }
    }

    /** The default resources of NodeResourcesBalancedAllocation. */
    public static final List<String> CPU_AND_MEMORY = List.of("cpu", "memory");
    private static final int MIN_CANDIDATES = 100;
    private static final int MIN_CANDIDATES_PERCENT = 10;
    private static final long VOLUME_WAIT_MILLIS = 600_000;

    /** Returns upstream's default profile. */
    public static Profile standard(String schedulerName) {
        return new Profile(schedulerName, EnumSet.range(Plugin.NODE_UNSCHEDULABLE, Plugin.NODE_DECLARED_FEATURES),
                Weights.STANDARD, 0, Fit.STANDARD,
                new Balance(CPU_AND_MEMORY, true), NodeRequirement.NONE, List.of(), null, new Affinity(1, false),
                new Preemption(MIN_CANDIDATES, MIN_CANDIDATES_PERCENT),
                new Volumes(VOLUME_WAIT_MILLIS, Shape.LEAST_USED), Devices.STANDARD);
    }

    /** Returns a copy without the filters and scores of disabled features. */
    public Profile with(Features features) {
        Set<Plugin> enabled = EnumSet.noneOf(Plugin.class);
        enabled.addAll(filters);
        if (!features.isEnabled(Feature.NODE_DECLARED_FEATURES)) {
            enabled.remove(Plugin.NODE_DECLARED_FEATURES);
        }
        Weights scored = new Weights(weights.taints, weights.nodeAffinity, weights.fit,
                features.isEnabled(Feature.STORAGE_CAPACITY_SCORING) ? weights.volumes : 0, weights.spread,
                weights.podAffinity, weights.balance, weights.images,
                features.isEnabled(Feature.DEVICE_SCORING) ? weights.devices : 0);
        return new Profile(schedulerName, enabled, scored, nodesToScorePercent, fit,
                new Balance(balanced.resources, features.isEnabled(Feature.BALANCE_IMPROVEMENT_SCORING)), nodes,
                preferredNodes, spread, affinity, preemption, volumes, devices);
    }

    boolean filters(Plugin plugin) {
        return filters.contains(plugin);
    }

    /** Returns the requirements of a pod's ResourceClaims, or none if DynamicResources is disabled. */
    DeviceRequirements devices(DeviceState state, Pod pod) {
        return filters(Plugin.DYNAMIC_RESOURCES)
                ? state.needs(pod, devices.searchMillis, devices.readyMillis)
                : DeviceRequirements.NONE;
    }
}
