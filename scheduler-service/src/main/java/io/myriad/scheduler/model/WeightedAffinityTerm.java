package io.myriad.scheduler.model;

/**
 * A preferred pod affinity or anti-affinity term.
 *
 * @param weight 1 to 100
 */
public record WeightedAffinityTerm(int weight, AffinityTerm term) {}
