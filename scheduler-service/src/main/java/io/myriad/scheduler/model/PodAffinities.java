package io.myriad.scheduler.model;

import java.util.List;

/**
 * A pod's inter-pod affinity and anti-affinity terms.
 *
 * @param required the required affinity terms, all of which must be satisfied
 * @param forbidden the required anti-affinity terms
 * @param preferred the preferred affinity terms
 * @param avoided the preferred anti-affinity terms
 */
public record PodAffinities(List<AffinityTerm> required, List<AffinityTerm> forbidden,
        List<WeightedAffinityTerm> preferred, List<WeightedAffinityTerm> avoided) {
    /** The value for a pod without terms. */
    public static final PodAffinities NONE = new PodAffinities(List.of(), List.of(), List.of(), List.of());

    public PodAffinities {
        required = List.copyOf(required);
        forbidden = List.copyOf(forbidden);
        preferred = List.copyOf(preferred);
        avoided = List.copyOf(avoided);
    }
}
