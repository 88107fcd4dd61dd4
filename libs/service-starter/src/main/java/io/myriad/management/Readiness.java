package io.myriad.management;

import java.util.Optional;

import org.springframework.boot.health.contributor.Health;

/** Turns the reason why a service is not ready into its health. */
public final class Readiness {
    private Readiness() {}

    /** {@code UP} without a problem, otherwise {@code OUT_OF_SERVICE} with the detail {@code problem}. */
    public static Health.Builder of(Optional<String> problem) {
        return problem.map(reason -> Health.outOfService().withDetail("problem", reason)).orElseGet(Health::up);
    }
}
