package io.myriad.apiserver.http.metrics;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import io.myriad.apiserver.authorization.Authorizer;

/** The results and durations of the authentication and authorization of requests, as kube-apiserver reports them. */
public final class AccessMetrics {
    private static final Duration[] BUCKETS = IntStream.range(0, 15).mapToObj(power -> Duration.ofMillis(1L << power))
            .toArray(Duration[]::new);

    private record Outcome(Counter attempts, Timer duration) {
        static Outcome of(String result, MeterRegistry registry) {
            return new Outcome(registry.counter("authorization_attempts_total", "result", result),
                    register(Timer.builder("authorization_duration_seconds"), result, registry));
        }
    }

    private final Timer authenticated;
    private final Timer unauthenticated;
    private final Outcome allowed;
    private final Outcome denied;
    private final Outcome noOpinion;
    private final Outcome error;

    AccessMetrics(MeterRegistry registry) {
        authenticated = register(Timer.builder("authentication_duration_seconds"), "success", registry);
        unauthenticated = register(Timer.builder("authentication_duration_seconds"), "error", registry);
        allowed = Outcome.of("allowed", registry);
        denied = Outcome.of("denied", registry);
        noOpinion = Outcome.of("no-opinion", registry);
        error = Outcome.of("error", registry);
    }

    private static Timer register(Timer.Builder timer, String result, MeterRegistry registry) {
        return timer.tag("result", result).serviceLevelObjectives(BUCKETS).register(registry);
    }

    /** Records an authentication that began at {@code startNanos}. */
    public void authenticationEnded(boolean succeeded, long startNanos) {
        (succeeded ? authenticated : unauthenticated).record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }

    /** Records an authorization that began at {@code startNanos}. */
    public void authorizationEnded(Authorizer.Decision decision, long startNanos) {
        Outcome outcome;
        if (decision.allowed()) {
            outcome = allowed;
        } else if (!decision.evaluationError().isEmpty()) {
            outcome = error;
        } else {
            outcome = decision.denied() ? denied : noOpinion;
        }
        outcome.attempts.increment();
        outcome.duration.record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }
}
