package io.myriad.scheduler.core;

import java.util.random.RandomGenerator;

/**
 * The scheduling algorithm of one profile.
 *
 * @param placer selects a feasible node
 * @param preemptor finds a node where preemption makes the pod fit
 */
public record Algorithm(Profile profile, Placer placer, Preemptor preemptor) {
    /** Creates the algorithm for a profile. Several profiles can share one cluster state. */
    public static Algorithm of(Profile profile, ClusterState cluster, Extenders extenders,
            RandomGenerator random) {
        Placer placer = new Placer(cluster, profile, extenders, random);
        return new Algorithm(profile, placer, new Preemptor(cluster, placer, profile, extenders, random));
    }
}
