package io.myriad.scheduler.core;

import java.util.random.RandomGenerator;

/**
 * The scheduling algorithm of one profile.
 *
 * @param algorithm selects a feasible node
 * @param preemptor finds a node where preemption makes the pod fit
 */
public record ProfileScheduler(Profile profile, SchedulingAlgorithm algorithm, Preemptor preemptor) {
    /** Creates the algorithm for a profile. Several profiles can share one cluster state. */
    public static ProfileScheduler of(Profile profile, ClusterState cluster, Extenders extenders,
            RandomGenerator random) {
        SchedulingAlgorithm placer = new SchedulingAlgorithm(cluster, profile, extenders, random);
        return new ProfileScheduler(profile, placer, new Preemptor(cluster, placer, profile, extenders, random));
    }
}
