package io.myriad.apiserver.admission.webhook;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

import io.myriad.apiserver.admission.AdmissionPlugin.Operation;

/** Counts and times the calls of admission webhooks, with the names, labels and buckets of kube-apiserver. */
final class WebhookMetrics {
    private static final String PREFIX = "apiserver_admission_webhook_";
    private static final Duration[] BOUNDS = {Duration.ofMillis(5), Duration.ofMillis(25), Duration.ofMillis(100),
            Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofMillis(2500), Duration.ofSeconds(10),
            Duration.ofSeconds(25)};
    private static final int HIGHEST_CODE = 600;

    /** The outcome of a webhook call. */
    enum Outcome {
        ALLOWED(""),
        REFUSED("no_error"),
        /** The call failed or the response was invalid. */
        FAILED("calling_webhook_error"),
        /** The call failed, and {@code failurePolicy} is {@code Ignore}. */
        IGNORED(""),
        /** The webhook was not called because its match conditions were not met. */
        SKIPPED("");

        private final String errorType;

        Outcome(String errorType) {
            this.errorType = errorType;
        }

        private boolean rejects() {
            return this == REFUSED || this == FAILED;
        }
    }

    private final MeterRegistry registry;

    WebhookMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Records a webhook call.
     *
     * @param mutating whether it is a mutating webhook
     * @param code the resulting HTTP status; 200 if the request was allowed
     */
    void called(String webhook, boolean mutating, Operation operation, Outcome outcome, int code, long nanos) {
        if (outcome == Outcome.SKIPPED) {
            return;
        }
        Tags of = Tags.of("name", webhook, "type", mutating ? "admit" : "validating");
        Tags tags = of.and("operation", operation.name());
        String shown = Integer.toString(Math.min(code, HIGHEST_CODE));
        Tags decided = tags.and("rejected", Boolean.toString(outcome.rejects()));
        Timer.builder(PREFIX + "admission_duration_seconds").tags(decided).serviceLevelObjectives(BOUNDS)
                .register(registry).record(nanos, TimeUnit.NANOSECONDS);
        registry.counter(PREFIX + "request_total", decided.and("code", shown)).increment();
        if (outcome.rejects()) {
            registry.counter(PREFIX + "rejection_count",
                    tags.and("error_type", outcome.errorType, "rejection_code", shown)).increment();
        } else if (outcome == Outcome.IGNORED) {
            registry.counter(PREFIX + "fail_open_count", of).increment();
        }
    }
}
