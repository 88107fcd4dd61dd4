package io.myriad.controller.podautoscaler;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.controller.model.PrintedSelector;
import io.myriad.controller.podautoscaler.ReplicaCalculator.Proposal;

/** Evaluates the entries of an autoscaler's {@code spec.metrics}. */
final class MetricEvaluator {
    private static final String MEMORY = "memory";

    /**
     * The replica count that a metric proposes.
     *
     * @param description the metric's name in events
     * @param status its entry in {@code status.currentMetrics}
     */
    record Evaluation(int replicas, String description, ObjectNode status) {}

    /** Evaluates one type of metric. {@code source} is the metric's type-specific field. */
    private interface Source {
        Evaluation evaluate(MetricEvaluator evaluator, JsonNode source) throws MetricException;
    }

    /**
     * A metric source type.
     *
     * @param field the name of its field in a metric spec
     * @param failure the prefix of its error messages
     * @param failurePerPod that prefix if the target is an average value
     */
    private record Type(String field, String failure, String failurePerPod, Source source) {}

    private static final Map<String, Type> TYPES = Map.of(
            "Resource", new Type("resource", "failed to get %s resource metric value",
                    "failed to get %s resource metric value",
                    (evaluator, source) -> evaluator.resource(source, "")),
            "ContainerResource", new Type("containerResource", "failed to get %s container metric value",
                    "failed to get %s container metric value",
                    (evaluator, source) -> evaluator.resource(source, source.path("container").asString(""))),
            "Pods", new Type("pods", "failed to get pods metric value", "failed to get pods metric value",
                    MetricEvaluator::pods),
            "Object", new Type("object", "failed to get object metric value",
                    "failed to get object metric value: failed to get %s object metric", MetricEvaluator::object),
            "External", new Type("external",
                    "failed to get %1$s external metric value: failed to get external metric %1$s",
                    "failed to get %1$s external metric value: failed to get %1$s external metric",
                    MetricEvaluator::external));

    private final MetricsClient metrics;
    private final ReplicaCalculator calculator;
    private final String namespace;
    private final String selector;
    private final int observed;

    /**
     * @param selector the selector of the target's pods
     * @param observed the target's {@code status.replicas}
     */
    MetricEvaluator(MetricsClient metrics, ReplicaCalculator calculator, String namespace, String selector,
            int observed) {
        this.metrics = metrics;
        this.calculator = calculator;
        this.namespace = namespace;
        this.selector = selector;
        this.observed = observed;
    }

    /** Returns the condition and event reason for a metric that could not be fetched. */
    static String failureReason(JsonNode metric) {
        return "FailedGet" + metric.path("type").asString("") + "Metric";
    }

    /** Returns the prefix of the error message for a failed metric. */
    static String failure(JsonNode metric) {
        Type type = TYPES.get(metric.path("type").asString(""));
        if (type == null) {
            return "unknown metric source type";
        }
        JsonNode source = metric.path(type.field);
        String name = source.has("container")
                ? source.path("container").asString("")
                : source.path("name").asString(source.path("metric").path("name").asString(""));
        return (source.path("target").has("averageValue") ? type.failurePerPod : type.failure).formatted(name);
    }

    Evaluation evaluate(JsonNode metric) throws MetricException {
        Type type = TYPES.get(metric.path("type").asString(""));
        if (type == null) {
            throw new MetricException("unknown metric source type " + metric.path("type"));
        }
        Evaluation evaluation = type.source.evaluate(this, metric.path(type.field));
        ObjectNode status = JsonNodes.FACTORY.objectNode().put("type", metric.path("type").asString(""));
        status.set(type.field, evaluation.status);
        return new Evaluation(evaluation.replicas, evaluation.description, status);
    }

    private Evaluation resource(JsonNode source, String container) throws MetricException {
        String name = source.path("name").asString("");
        JsonNode target = source.path("target");
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        if (!container.isEmpty()) {
            status.put("container", container);
        }
        status.put("name", name);
        ObjectNode current = status.putObject("current");
        boolean average = target.has("averageValue");
        Proposal proposal;
        try {
            Map<String, Usage> usages = usages(name, container);
            proposal = average
                    ? calculator.forAverage(usages, name, milli(target.path("averageValue")))
                    : calculator.forUtilization(usages, name, container, target.path("averageUtilization").asInt());
        } catch (MetricException e) {
            throw e.within("failed to get " + name + (average ? " usage" : " utilization"));
        }
        if (!average) {
            current.put("averageUtilization", proposal.utilization());
        }
        current.put("averageValue", Quantity.ofMilli(proposal.usageMilli(),
                name.equals(MEMORY) ? Quantity.Format.BINARY_SI : Quantity.Format.DECIMAL_SI).canonical());
        String description = name + (average
                ? " resource"
                : (container.isEmpty() ? "" : " container") + " resource utilization (percentage of request)");
        return new Evaluation(proposal.replicas(), description, status);
    }

    private Map<String, Usage> usages(String resource, String container) throws MetricException {
        try {
            return metrics.resource(namespace, selector, resource, container);
        } catch (MetricException e) {
            throw e.within("unable to get metrics for resource " + resource);
        }
    }

    private Evaluation pods(JsonNode source) throws MetricException {
        String name = source.path("metric").path("name").asString("");
        Map<String, Usage> usages;
        try {
            usages = metrics.pods(namespace, selector, name, selector(source));
        } catch (MetricException e) {
            throw e.within("unable to get metric " + name);
        }
        Proposal proposal = calculator.forAverage(usages, "", milli(source.path("target").path("averageValue")));
        return new Evaluation(proposal.replicas(), "pods metric " + name,
                status(source, "averageValue", proposal.usageMilli()));
    }

    private Evaluation object(JsonNode source) throws MetricException {
        String name = source.path("metric").path("name").asString("");
        JsonNode described = source.path("describedObject");
        long usage;
        try {
            usage = metrics.object(namespace, described, name, selector(source));
        } catch (MetricException e) {
            throw e.within("unable to get metric " + name + " on " + described.path("kind").asString("") + " "
                    + namespace + "/" + described.path("name").asString(""));
        }
        return valued(source, usage, described.path("kind").asString("") + " metric " + name);
    }

    private Evaluation external(JsonNode source) throws MetricException {
        String name = source.path("metric").path("name").asString("");
        String description = "external metric " + name + "(" + printedSelector(source) + ")";
        long usage;
        try {
            usage = metrics.external(namespace, name, selector(source));
        } catch (MetricException e) {
            throw e.within("unable to get external metric " + namespace + "/" + name + "/" + printedSelector(source));
        }
        return valued(source, usage, description);
    }

    /** Evaluates an Object or External metric, whose target is either a value or an average value per pod. */
    private Evaluation valued(JsonNode source, long usage, String description) throws MetricException {
        JsonNode target = source.path("target");
        if (target.has("averageValue")) {
            Proposal proposal = calculator.forValuePerPod(usage, milli(target.path("averageValue")), observed);
            return new Evaluation(proposal.replicas(),
                    "external metric " + source.path("metric").path("name").asString("")
                            + "(" + printedSelector(source) + ")",
                    status(source, "averageValue", proposal.usageMilli()));
        }
        Proposal proposal = calculator.forValue(usage, milli(target.path("value")));
        return new Evaluation(proposal.replicas(), description, status(source, "value", proposal.usageMilli()));
    }

    private static ObjectNode status(JsonNode source, String field, long milli) {
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        status.set("metric", source.path("metric"));
        if (source.has("describedObject")) {
            status.set("describedObject", source.get("describedObject"));
        }
        status.putObject("current").put(field, Quantity.ofMilli(milli, Quantity.Format.DECIMAL_SI).canonical());
        return status;
    }

    private static String selector(JsonNode source) {
        @Nullable
        JsonNode selector = source.path("metric").get("selector");
        return selector == null ? "" : LabelSelector.of(selector).toString();
    }

    private static String printedSelector(JsonNode source) {
        return PrintedSelector.of(source.path("metric").path("selector"));
    }

    private static long milli(JsonNode quantity) {
        return Quantity.parse(quantity.asString("0")).milliValue();
    }

    /** Whether there is an Object or External metric. Only those can scale a workload up from zero. */
    static boolean canScaleFromZero(Iterable<JsonNode> metrics) {
        for (JsonNode metric : metrics) {
            if (List.of("Object", "External").contains(metric.path("type").asString(""))) {
                return true;
            }
        }
        return false;
    }
}
