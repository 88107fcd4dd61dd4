package io.myriad.apiserver.kind.autoscaling;

import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** The strategy of HorizontalPodAutoscalers, in both versions. */
public final class AutoscalerStrategy {
    private static final long STABILIZATION_LIMIT_SECONDS = 3600;
    private static final long PERIOD_LIMIT_SECONDS = 1800;
    /** The metric types with the field of their source, in the order in which upstream validates them. */
    private static final List<Map.Entry<String, String>> SOURCES = List.of(Map.entry("Object", "object"),
            Map.entry("External", "external"), Map.entry("Pods", "pods"), Map.entry("Resource", "resource"),
            Map.entry("ContainerResource", "containerResource"));

    private AutoscalerStrategy() {}

    public static Strategy create(Features features) {
        DeclaredStrategy strategy = DeclaredStrategy.withStatus();
        return (features.isEnabled(Feature.HPA_GENERATION) ? strategy.generation() : strategy)
                .defaults(AutoscalerStrategy::defaults)
                .rules(check -> rules(check.at("spec"))).createRules(check -> apiVersion(check.at("spec")))
                .updateRules((check, old) -> {
                    JsonNode before = old.path("spec").path("scaleTargetRef");
                    Check target = check.at("spec").at("scaleTargetRef");
                    // Ratcheting: an unchanged apiVersion and kind are not validated again.
                    boolean same = target.at("apiVersion").is(before.path("apiVersion").stringValue(""))
                            && target.at("kind").is(before.path("kind").stringValue(""));
                    if (!same) {
                        apiVersion(check.at("spec"));
                    }
                }).statusRules((check, old) -> {
                    check.at("status").at("currentReplicas").min(0);
                    check.at("status").at("desiredReplicas").min(0);
                    check.at("status").at("conditions")
                            .items(condition -> condition.at("observedGeneration").min(0));
                });
    }

    private static void defaults(ObjectNode scaler) {
        ObjectNode spec = Defaults.object(scaler, "spec");
        Defaults.number(spec, "minReplicas", 1);
        if (scaler.path("apiVersion").stringValue("").equals("autoscaling/v1")) {
            if (!scaler.path("metadata").path("annotations").has(AutoscalerAnnotations.METRICS)) {
                Defaults.number(spec, "targetCPUUtilizationPercentage", 80);
            }
        } else {
            AutoscalerAnnotations.drop(scaler);
            if (spec.path("metrics").isEmpty()) {
                ObjectNode resource = spec.putArray("metrics").addObject().put("type", "Resource")
                        .putObject("resource").put("name", "cpu");
                resource.putObject("target").put("type", "Utilization").put("averageUtilization", 80);
            }
        }
        if (spec.path("behavior") instanceof ObjectNode behavior) {
            behavior(behavior);
        }
    }

    private static void behavior(ObjectNode behavior) {
        ObjectNode up = Defaults.object(behavior, "scaleUp");
        Defaults.number(up, "stabilizationWindowSeconds", 0);
        Defaults.optionalText(up, "selectPolicy", "Max");
        if (!up.hasNonNull("policies")) {
            up.putArray("policies").addObject().put("type", "Pods").put("value", 4).put("periodSeconds", 15);
            up.withArrayProperty("policies").addObject().put("type", "Percent").put("value", 100).put("periodSeconds",
                    15);
        }
        ObjectNode down = Defaults.object(behavior, "scaleDown");
        Defaults.optionalText(down, "selectPolicy", "Max");
        if (!down.hasNonNull("policies")) {
            down.putArray("policies").addObject().put("type", "Percent").put("value", 100).put("periodSeconds", 15);
        }
    }

    private static void rules(Check spec) {
        Check min = spec.at("minReplicas")
                .min(spec.has(Feature.HPA_SCALE_TO_ZERO) || spec.old().path("minReplicas").longValue(1) == 0 ? 0 : 1);
        boolean scalesOnObjects = spec.at("metrics").value().valueStream()
                .anyMatch(metric -> Set.of("Object", "External").contains(metric.path("type").stringValue("")));
        if (min.present() && min.number() == 0 && !scalesOnObjects) {
            spec.at("metrics").forbidden("must specify at least one Object or External metric to support scaling to "
                    + "zero replicas");
        }
        Check max = spec.at("maxReplicas");
        if (max.number() == 0) {
            max.add(FieldError.required(max.path(), "must be set and greater than 0"));
        } else {
            max.min(1);
        }
        if (max.number() < min.number()) {
            max.fresh().invalid("must be greater than or equal to `minReplicas`");
        }
        reference(spec.at("scaleTargetRef"));
        spec.at("metrics").items(AutoscalerStrategy::metric);
        for (String direction : new String[]{"scaleUp", "scaleDown"}) {
            scalingRules(spec.at("behavior").at(direction));
        }
    }

    private static void reference(Check target) {
        target.at("kind").required().named(Names::pathSegment);
        target.at("name").required().named(Names::pathSegment);
    }

    /** Requires a group in the scale target's {@code apiVersion}, except for ReplicationControllers. */
    private static void apiVersion(Check spec) {
        Check target = spec.at("scaleTargetRef");
        Check version = target.at("apiVersion");
        int slash = version.text().indexOf('/');
        if (version.text().indexOf('/', slash + 1) >= 0 && slash >= 0) {
            version.invalid("unexpected GroupVersion string: " + version.text());
        } else if (slash <= 0 && !target.at("kind").is("ReplicationController")) {
            version.add(FieldError.invalid(version.path(), version.text(), "apiVersion must specify API group"));
        }
    }

    private static void metric(Check metric) {
        Check type = metric.at("type").required("must specify a metric source type");
        List<String> types = SOURCES.stream().map(Map.Entry::getKey).toList();
        if (!types.contains(type.text())) {
            type.fresh().add(FieldError.notSupported(type.path(), type.text(), types));
        }
        int present = 0;
        String expected = "";
        for (Map.Entry<String, String> source : SOURCES) {
            Check found = metric.at(source.getValue());
            if (found.present() && ++present == 1) {
                source(found, source.getValue());
            }
            if (type.is(source.getKey())) {
                expected = source.getValue();
                if (!found.present()) {
                    found.required("must populate information for the given metric source");
                }
            }
        }
        for (Map.Entry<String, String> source : SOURCES) {
            if (present > 1 && !source.getValue().equals(expected) && metric.at(source.getValue()).present()) {
                metric.at(source.getValue()).forbidden("must populate the given metric source only");
            }
        }
    }

    private static void source(Check source, String kind) {
        Check target = source.at("target");
        boolean ofResource = kind.equals("resource") || kind.equals("containerResource");
        if (ofResource) {
            source.at("name").required("must specify a resource name");
        } else {
            source.at("metric").at("name").required("must specify a metric name").named(Names::pathSegment);
        }
        target(target);
        Check value = target.at("value");
        Check average = target.at("averageValue");
        Check utilization = target.at("averageUtilization");
        switch (kind) {
            case "object" -> {
                reference(source.at("describedObject"));
                if (!value.present() && !average.present()) {
                    average.required("must set either a target value or averageValue");
                }
            }
            case "external" -> {
                if (!value.present() && !average.present()) {
                    average.required("must set either a target value for metric or a per-pod target");
                } else if (value.present() && average.present()) {
                    value.forbidden("may not set both a target value for metric and a per-pod target");
                }
            }
            case "pods" -> average.required("must specify a positive target averageValue");
            default -> {
                if (kind.equals("containerResource")) {
                    if (!source.at("name").empty()) {
                        ResourceValidation.name(source.at("name"), source.at("name").text());
                    }
                    source.at("container").required("must specify a container").named(Names::dns1123Label);
                }
                if (!utilization.present() && !average.present()) {
                    utilization.required("must set either a target raw value or a target utilization");
                } else if (utilization.present() && average.present()) {
                    average.forbidden("may not set both a target raw value and a target utilization");
                }
            }
        }
    }

    private static void target(Check target) {
        Check type = target.at("type").required("must specify a metric target type");
        if (!List.of("Utilization", "Value", "AverageValue").contains(type.text())) {
            type.fresh().invalid("must be either Utilization, Value, or AverageValue");
        }
        for (String field : new String[]{"value", "averageValue"}) {
            Quantity quantity = target.at(field).parsed();
            if (quantity != null && quantity.signum() <= 0) {
                target.at(field).invalid("must be positive");
            }
        }
        Check utilization = target.at("averageUtilization");
        if (utilization.present() && utilization.number() < 1) {
            utilization.invalid("must be greater than 0");
        }
    }

    private static void scalingRules(Check rules) {
        if (!rules.present()) {
            return;
        }
        Check window = rules.at("stabilizationWindowSeconds").min(0);
        if (window.number() > STABILIZATION_LIMIT_SECONDS) {
            window.invalid("must be less than or equal to " + STABILIZATION_LIMIT_SECONDS);
        }
        rules.at("selectPolicy").oneOfWhenPresent("Disabled", "Max", "Min");
        rules.at("policies").required("must specify at least one Policy").items(policy -> {
            policy.at("type").oneOfAlways("Percent", "Pods");
            if (policy.at("value").number() <= 0) {
                policy.at("value").invalid("must be greater than zero");
            }
            long period = policy.at("periodSeconds").number();
            if (period <= 0) {
                policy.at("periodSeconds").invalid("must be greater than zero");
            } else if (period > PERIOD_LIMIT_SECONDS) {
                policy.at("periodSeconds").invalid("must be less than or equal to " + PERIOD_LIMIT_SECONDS);
            }
        });
        rules.at("tolerance").quantity();
    }
}
