package io.myriad.starter.actuator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * A readiness check with a deadline. At most one check runs at a time and concurrent probes share its result, so probes
 * do not pile up while a dependency hangs.
 */
public final class Readiness implements HealthIndicator {
    /** Shorter than the timeout of probes, so that they get an answer. */
    private static final Duration DEADLINE = Duration.ofMillis(2_500);
    private static final Health LATE = Health.outOfService()
            .withDetail("error", "no answer within " + DEADLINE.toMillis() + " ms").build();

    private final Supplier<Health> check;
    private CompletableFuture<Health> inFlight = CompletableFuture.completedFuture(LATE);
    private CompletableFuture<Health> result = inFlight;

    public Readiness(Supplier<Health> check) {
        this.check = check;
    }

    /** Returns {@code UP} without a problem, otherwise {@code OUT_OF_SERVICE} with the detail {@code problem}. */
    public static Health.Builder of(Optional<String> problem) {
        return problem.map(reason -> Health.outOfService().withDetail("problem", reason)).orElseGet(Health::up);
    }

    /**
     * Returns the health detail by which a rolling restart sees that a service is catching up.
     *
     * @param done any measure of the work that the service has done towards readiness
     */
    public static Map<String, Long> progress(long done) {
        return Map.of("progress", done);
    }

    /** Returns the health detail for problems that leave a service ready; none if there are no such problems. */
    public static Map<String, List<String>> warnings(List<String> warnings) {
        return warnings.isEmpty() ? Map.of() : Map.of("warnings", warnings);
    }

    @Override
    public Health health() {
        return currentResult().join();
    }

    private synchronized CompletableFuture<Health> currentResult() {
        if (inFlight.isDone()) {
            inFlight = CompletableFuture.supplyAsync(check, Thread.ofVirtual().name("readiness")::start)
                    .exceptionally(failure -> Health.down(failure).build());
            result = inFlight.copy().completeOnTimeout(LATE, DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        }
        return result;
    }
}
