package io.myriad.apiserver.authorization.webhook;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.AdmissionExpression;

/** The conditions under which an authorization webhook is asked. Thread-safe. */
final class MatchConditions {
    private static final Duration[] BUCKETS = LongStream.of(1, 5, 10, 25, 100, 200, 250).mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final List<AdmissionExpression> conditions;
    private final Timer duration;
    private final Counter errors;
    private final Counter exclusions;

    MatchConditions(List<AdmissionExpression> conditions, String webhook, MeterRegistry metrics) {
        Tags tags = Tags.of("name", webhook, "type", "Webhook");
        this.conditions = conditions;
        this.duration = Timer.builder("apiserver_authorization_match_condition_evaluation_seconds").tags(tags)
                .serviceLevelObjectives(BUCKETS).register(metrics);
        this.errors = metrics.counter("apiserver_authorization_match_condition_evaluation_errors_total", tags);
        this.exclusions = metrics.counter("apiserver_authorization_match_condition_exclusions_total", tags);
    }

    /** @throws IllegalStateException if a condition fails to evaluate, and none is false */
    boolean match(ObjectNode spec) {
        if (conditions.isEmpty()) {
            return true;
        }
        long startNanos = System.nanoTime();
        List<String> failures = new ArrayList<>();
        boolean excluded = isExcluded(spec, failures);
        duration.record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
        if (!failures.isEmpty()) {
            errors.increment();
        }
        if (excluded) {
            exclusions.increment();
        } else if (!failures.isEmpty()) {
            throw new IllegalStateException(AuthorizerChain.aggregate(failures));
        }
        return !excluded;
    }

    private boolean isExcluded(ObjectNode spec, List<String> failures) {
        Map<String, Object> variables = Map.of("request", AdmissionExpression.value(spec));
        CostBudget budget = CostBudget.ofMatchConditions();
        for (AdmissionExpression condition : conditions) {
            try {
                if (!condition.holds(variables, budget)) {
                    return true;
                }
            } catch (IllegalStateException e) {
                failures.add("cel evaluation error: expression '" + condition.source() + "' resulted in error: "
                        + e.getMessage());
            }
        }
        return false;
    }
}
