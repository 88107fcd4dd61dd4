package io.myriad.scheduler.config;

import java.util.List;

import io.myriad.api.version.Features;
import io.myriad.scheduler.core.Profile;

/**
 * The scheduler's validated configuration.
 *
 * @param profiles at least one profile; pods select one by {@code schedulerName}
 * @param extenders the extenders, in call order
 * @param firstBackoffMillis a pod's backoff after its first failed attempt
 * @param longestBackoffMillis a pod's maximum backoff
 * @param withoutEffect the fields that were set but have no effect in this scheduler
 */
public record Scheduling(List<Profile> profiles, List<ExtenderSettings> extenders, long firstBackoffMillis,
        long longestBackoffMillis,
        List<String> withoutEffect) {
    public Scheduling {
        profiles = List.copyOf(profiles);
        extenders = List.copyOf(extenders);
        withoutEffect = List.copyOf(withoutEffect);
    }

    /** Returns upstream's default configuration, with one profile for the given scheduler name. */
    public static Scheduling standard(String schedulerName) {
        return new Scheduling(List.of(Profile.standard(schedulerName)), List.of(), 1_000, 10_000, List.of());
    }

    /** Returns a copy whose profiles lack the plugins of disabled features. */
    public Scheduling with(Features features) {
        return new Scheduling(profiles.stream().map(profile -> profile.with(features)).toList(), extenders,
                firstBackoffMillis, longestBackoffMillis, withoutEffect);
    }
}
