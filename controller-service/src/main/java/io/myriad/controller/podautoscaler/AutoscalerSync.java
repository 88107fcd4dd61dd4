package io.myriad.controller.podautoscaler;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.controller.model.Conditions;
import io.myriad.controller.podautoscaler.AutoscalerMetrics.Fault;
import io.myriad.controller.podautoscaler.MetricEvaluator.Evaluation;
import io.myriad.controller.podautoscaler.ReplicaCalculator.Tolerance;
import io.myriad.controller.podautoscaler.ScalingHistory.Decision;
import io.myriad.controller.podautoscaler.ScalingHistory.Range;

/**
 * One reconciliation of an autoscaler: gets the scale of its target, computes the desired replicas, and updates the
 * scale. Records the result in the autoscaler's status, with upstream's conditions.
 */
final class AutoscalerSync {
    private static final String ABLE_TO_SCALE = "AbleToScale";
    private static final String SCALING_ACTIVE = "ScalingActive";
    private static final String SCALING_LIMITED = "ScalingLimited";
    private static final String SCALED_TO_ZERO = "ScaledToZero";
    private static final String BELOW_MINIMUM = "Current number of replicas below Spec.MinReplicas";
    private static final int UPDATES_MAX = 5;

    /** The dependencies that all reconciliations share. */
    record Dependencies(ApiClient client, Discovery discovery, MetricsClient metrics, TargetPods pods,
            EventRecorder recorder,
            AutoscalerOptions options, AutoscalerMetrics counts) {}

    /** Aborts a reconciliation whose failure has already been recorded in the status and in events. */
    private static final class SyncAbortedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final Fault fault;

        SyncAbortedException(Fault fault) {
            super(null, null, false, false);
            this.fault = fault;
        }
    }

    /** The desired replicas and the reason for rescaling. */
    private record Desired(int replicas, String reason) {}

    private final Dependencies tools;
    private final ObjectReference autoscaler;
    private final String namespace;
    private final JsonNode spec;
    private final ObjectNode status;
    private final long generation;
    private final Instant now;
    private final List<ObjectNode> measured = new ArrayList<>();

    /** @param tree the autoscaler, whose status is modified */
    AutoscalerSync(Dependencies tools, ObjectReference autoscaler, ObjectNode tree, Instant now) {
        this.tools = tools;
        this.autoscaler = autoscaler;
        this.namespace = autoscaler.namespace();
        this.spec = tree.path("spec");
        this.status = tree.withObjectProperty("status");
        this.generation = tree.path("metadata").path("generation").asLong(0);
        this.now = now;
    }

    /** Runs the reconciliation and returns the history for the next one. */
    @Nullable
    ScalingHistory run(@Nullable ScalingHistory known) {
        ScalingHistory history = known;
        long start = System.nanoTime();
        try {
            JsonNode target = spec.path("scaleTargetRef");
            ApiPath path = scalePath(target);
            ObjectNode scale = scale(path);
            int current = scale.path("spec").path("replicas").asInt(0);
            condition(ABLE_TO_SCALE, true, "SucceededGetScale",
                    "the HPA controller was able to get the target's current scale");
            history = history == null ? new ScalingHistory(current, now) : history;
            Range range = new Range(spec.path("minReplicas").asInt(1), spec.path("maxReplicas").asInt(1), current);
            Desired wanted = wanted(range, scale, history);
            boolean rescale = wanted.replicas != current;
            if (rescale) {
                update(path, scale, wanted, current);
                history.scaled(current, wanted.replicas, now);
                if (tools.options.scalesToZero()) {
                    noteScaledToZero(range, wanted.replicas);
                }
                status.put("lastScaleTime", Timestamps.format(now));
            }
            report(current, wanted.replicas);
            tools.counts.reconciled(wanted.replicas - current, Fault.NONE, start);
        } catch (SyncAbortedException e) {
            tools.counts.reconciled(0, e.fault, start);
            return history;
        }
        return history;
    }

    private ApiPath scalePath(JsonNode target) throws SyncAbortedException {
        GroupVersionKind kind = GroupVersionKind.of(target.path("apiVersion").asString(""),
                target.path("kind").asString(""));
        Discovery.ApiResource resource = tools.discovery.find(kind);
        if (resource == null) {
            throw noScale("no matches for kind \"" + kind.kind() + "\" in group \"" + kind.group() + "\"");
        }
        return ApiPath.of(resource.name()).in(namespace).named(target.path("name").asString("")).sub("scale");
    }

    private ObjectNode scale(ApiPath path) throws SyncAbortedException {
        try {
            return tools.client.get(path);
        } catch (StatusException e) {
            throw noScale(String.valueOf(e.getMessage()));
        }
    }

    private SyncAbortedException noScale(String why) {
        warn("FailedGetScale", why);
        condition(ABLE_TO_SCALE, false, "FailedGetScale",
                "the HPA controller was unable to get the target's current scale: " + why);
        return new SyncAbortedException(Fault.INTERNAL);
    }

    private Desired wanted(Range range, ObjectNode scale, ScalingHistory history) throws SyncAbortedException {
        int current = range.current();
        boolean wasScaledToZero = Conditions.isTrue(status, SCALED_TO_ZERO);
        if (current == 0
                && !(wasScaledToZero && (range.min() != 0 || MetricEvaluator.canScaleFromZero(spec.path("metrics"))))) {
            condition(SCALING_ACTIVE, false, "ScalingDisabled",
                    "scaling is disabled since the replica count of the target is zero");
            return new Desired(0, "");
        }
        if (current > range.max()) {
            return new Desired(range.max(), "Current number of replicas above Spec.MaxReplicas");
        }
        if (current != 0 && current < range.min()) {
            return new Desired(range.min(), BELOW_MINIMUM);
        }
        Desired asked = byMetrics(current, scale);
        JsonNode behavior = spec.path("behavior");
        Decision decision = behavior.isObject()
                ? history.decide(asked.replicas, range, behavior, tools.options.downscaleStabilization(), now)
                : history.decide(asked.replicas, range, tools.options.downscaleStabilization(), now);
        condition(ABLE_TO_SCALE, true, decision.able().reason(), decision.able().message());
        condition(SCALING_LIMITED, decision.limited(), decision.limit().reason(), decision.limit().message());
        if (current == 0 && decision.replicas() < range.min()) {
            return new Desired(range.min(), asked.reason.isEmpty() ? BELOW_MINIMUM : asked.reason);
        }
        return new Desired(decision.replicas(), asked.reason);
    }

    /** Returns the highest replica count that any metric proposes. Failed metrics only prevent scaling down. */
    private Desired byMetrics(int current, ObjectNode scale) throws SyncAbortedException {
        JsonNode metrics = spec.path("metrics");
        MetricEvaluator evaluator = evaluator(current, scale);
        Evaluation highest = null;
        JsonNode firstFailed = null;
        MetricException firstFailure = null;
        int failed = 0;
        for (JsonNode metric : metrics) {
            String type = metric.path("type").asString("");
            long start = System.nanoTime();
            try {
                Evaluation evaluation = evaluator.evaluate(metric);
                tools.counts.computed(type, evaluation.replicas() - current, Fault.NONE, start);
                measured.add(evaluation.status());
                highest = highest == null || evaluation.replicas() > highest.replicas() ? evaluation : highest;
            } catch (MetricException e) {
                tools.counts.computed(type, 0, Fault.INTERNAL, start);
                measured.add(status.objectNode().put("type", ""));
                warn(MetricEvaluator.failureReason(metric), String.valueOf(e.getMessage()));
                firstFailed = firstFailed == null ? metric : firstFailed;
                firstFailure = firstFailure == null ? e : firstFailure;
                failed++;
            }
        }
        if (firstFailed != null && firstFailure != null && (highest == null || highest.replicas() < current)) {
            condition(SCALING_ACTIVE, false, MetricEvaluator.failureReason(firstFailed),
                    "the HPA was unable to compute the replica count: " + firstFailure.getMessage());
            throw noReplicas(current, "invalid metrics (" + failed + " invalid out of " + metrics.size()
                    + "), first error is: " + MetricEvaluator.failure(firstFailed) + ": " + firstFailure.getMessage());
        }
        if (highest == null) {
            throw noReplicas(current, "no metrics to compute the replica count from");
        }
        condition(SCALING_ACTIVE, true, "ValidMetricFound",
                "the HPA was able to successfully calculate a replica count from " + highest.description());
        String reason = highest.replicas() > current
                ? highest.description() + " above target"
                : highest.replicas() < current ? "All metrics below target" : "";
        return new Desired(highest.replicas(), reason);
    }

    private MetricEvaluator evaluator(int current, ObjectNode scale) throws SyncAbortedException {
        String selector = scale.path("status").path("selector").asString("");
        List<ScaledPod> pods;
        try {
            pods = tools.pods.of(autoscaler, selector);
        } catch (TargetPods.SelectorException e) {
            warn(e.event, e.eventMessage);
            condition(SCALING_ACTIVE, false, e.reason, String.valueOf(e.getMessage()));
            throw noReplicas(current, e.eventMessage, Fault.SPEC);
        }
        ReplicaCalculator calculator = new ReplicaCalculator(tools.options, tolerance(), current, pods, now);
        return new MetricEvaluator(tools.metrics, calculator, namespace, selector,
                scale.path("status").path("replicas").asInt(0));
    }

    private SyncAbortedException noReplicas(int current, String why) {
        return noReplicas(current, why, Fault.INTERNAL);
    }

    private SyncAbortedException noReplicas(int current, String why, Fault fault) {
        report(current, status.path("desiredReplicas").asInt(0));
        warn("FailedComputeMetricsReplicas", why);
        return new SyncAbortedException(fault);
    }

    private Tolerance tolerance() {
        return new Tolerance(tolerance("scaleDown"), tolerance("scaleUp"));
    }

    private double tolerance(String direction) {
        JsonNode own = spec.path("behavior").path(direction).path("tolerance");
        return own.isString() ? Quantity.parse(own.asString()).amount().doubleValue() : tools.options.tolerance();
    }

    private void update(ApiPath path, ObjectNode scale, Desired wanted, int current) throws SyncAbortedException {
        ObjectNode latest = scale;
        for (int attempt = 1;; attempt++) {
            latest.withObjectProperty("spec").put("replicas", wanted.replicas);
            try {
                tools.client.update(path, latest);
                break;
            } catch (StatusException e) {
                if (e.status().reason() != StatusReason.CONFLICT || attempt == UPDATES_MAX) {
                    warn("FailedRescale", "New size: " + wanted.replicas + "; reason: " + wanted.reason + "; error: "
                            + e.getMessage());
                    condition(ABLE_TO_SCALE, false, "FailedUpdateScale",
                            "the HPA controller was unable to update the target scale: " + e.getMessage());
                    report(current, status.path("desiredReplicas").asInt(0));
                    throw new SyncAbortedException(Fault.INTERNAL);
                }
                latest = scale(path);
            }
        }
        condition(ABLE_TO_SCALE, true, "SucceededRescale",
                "the HPA controller was able to update the target scale to " + wanted.replicas);
        tools.recorder.record(Event.normal(autoscaler, "SuccessfulRescale",
                "New size: " + wanted.replicas + "; reason: " + wanted.reason));
    }

    private void noteScaledToZero(Range range, int replicas) {
        if (replicas == 0 && range.min() == 0 && MetricEvaluator.canScaleFromZero(spec.path("metrics"))) {
            condition(SCALED_TO_ZERO, true, SCALED_TO_ZERO, "the HPA controller scaled the workload to zero");
        } else {
            condition(SCALED_TO_ZERO, false, "NotScaledToZero",
                    "the HPA controller did not scale the workload to zero");
        }
    }

    private void report(int current, int desired) {
        // Without HPAGeneration, an autoscaler has no generation.
        if (generation > 0) {
            status.put("observedGeneration", generation);
        }
        status.put("currentReplicas", current).put("desiredReplicas", desired);
        status.remove("currentMetrics");
        if (!measured.isEmpty()) {
            ArrayNode metrics = status.putArray("currentMetrics");
            measured.forEach(metrics::add);
        }
    }

    private void condition(String type, boolean holds, String reason, String message) {
        Conditions.set(status, type, holds, reason, message, now);
    }

    private void warn(String reason, String message) {
        tools.recorder.record(Event.warning(autoscaler, reason, message));
    }
}
