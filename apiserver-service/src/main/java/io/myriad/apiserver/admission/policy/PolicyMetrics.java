package io.myriad.apiserver.admission.policy;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

/** Metrics of failed ValidatingAdmissionPolicy checks, with the names and buckets of kube-apiserver. */
final class PolicyMetrics {
    private static final String PREFIX = "apiserver_validating_admission_policy_check_";
    private static final Duration[] BOUNDS = {Duration.ofNanos(500), Duration.ofMillis(1), Duration.ofMillis(10),
            Duration.ofMillis(100), Duration.ofSeconds(1)};

    private final MeterRegistry registry;

    PolicyMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Records a validation that failed or could not be evaluated.
     *
     * @param ignored whether the failure policy ignores it
     * @param message the failure message
     * @param startNanos when the evaluation started
     */
    void checked(Invocation invocation, boolean ignored, String message, long startNanos) {
        long nanos = System.nanoTime() - startNanos;
        String errorType = errorType(message);
        for (String action : ignored ? List.of("Allow") : invocation.binding().actions()) {
            Tags tags = Tags.of("policy", invocation.policy().name(), "policy_binding", invocation.binding().name(),
                    "error_type", errorType, "enforcement_action", action.toLowerCase(Locale.ROOT));
            registry.counter(PREFIX + "total", tags).increment();
            Timer.builder(PREFIX + "duration_seconds").tags(tags).serviceLevelObjectives(BOUNDS).register(registry)
                    .record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Derives the {@code error_type} label from the message, as upstream does. */
    private static String errorType(String message) {
        if (message.contains("compilation failed")) {
            return "compile_error";
        }
        return message.contains("running out of cost budget") ? "out_of_budget" : "invalid_error";
    }
}
