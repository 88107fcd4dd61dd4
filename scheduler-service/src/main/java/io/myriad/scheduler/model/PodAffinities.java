package io.myriad.scheduler.model;

import java.util.List;

/**
 * A pod's inter-pod affinity and anti-affinity terms.
 *
 * @param required the required affinity terms, all of which must be satisfied
 * @param requiredAnti the required anti-affinity terms
 * @param preferred the preferred affinity terms
 * @param preferredAnti the preferred anti-affinity terms
 */
public record PodAffinities(List<AffinityTerm> required, List<AffinityTerm> requiredAnti,
        List<WeightedAffinityTerm> preferred, List<WeightedAffinityTerm> preferredAnti) {
    /** The value for a pod without terms. */
    public static final PodAffinities NONE = new PodAffinities(List.of(), List.of(), List.of(), List.of());

    public PodAffinities {
        required = List.copyOf(required);
        requiredAnti = List.copyOf(requiredAnti);
        preferred = List.copyOf(preferred);
        preferredAnti = List.copyOf(preferredAnti);
    }
}
