package io.myriad.apiserver.registry.conversion;

import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.kind.autoscaling.AutoscalerAnnotations;
import io.myriad.apiserver.kind.strategy.Defaults;

/**
 * Converts HorizontalPodAutoscalers between the stored {@code autoscaling/v2} and {@code autoscaling/v1}, which only
 * has fields for average CPU utilization. Everything else round-trips through annotations, so that v1 clients lose no
 * data.
 */
final class AutoscalerConversion implements Conversion {
    private static final int DEFAULT_CPU_UTILIZATION = 80;

    @Override
    public ObjectNode toServed(ObjectNode stored) {
        AutoscalerAnnotations.drop(stored);
        TreeMap<String, JsonNode> travelling = new TreeMap<>();
        if (stored.get("spec") instanceof ObjectNode spec) {
            ArrayNode others = JsonNodes.FACTORY.arrayNode();
            JsonNode metrics = spec.remove("metrics");
            if (metrics != null) {
                for (JsonNode metric : metrics) {
                    JsonNode use = cpuUtilization(metric, "target");
                    if (use == null) {
                        others.add(metric);
                    } else if (!spec.has("targetCPUUtilizationPercentage")) {
                        spec.set("targetCPUUtilizationPercentage", use);
                    }
                }
            }
            keep(travelling, AutoscalerAnnotations.METRICS, AutoscalerMetrics.targetsToOld(others));
            if (spec.remove("behavior") instanceof ObjectNode behavior) {
                keep(travelling, AutoscalerAnnotations.BEHAVIOR, AutoscalerMetrics.behaviorToOld(behavior));
            }
        }
        if (stored.get("status") instanceof ObjectNode status) {
            JsonNode metrics = status.remove("currentMetrics");
            if (metrics != null) {
                for (JsonNode metric : metrics) {
                    JsonNode use = cpuUtilization(metric, "current");
                    if (use != null) {
                        status.set("currentCPUUtilizationPercentage", use);
                    }
                }
                // Includes the CPU metric, whose raw value has no v1 field.
                keep(travelling, AutoscalerAnnotations.CURRENT_METRICS, AutoscalerMetrics.valuesToOld(metrics));
            }
            if (status.remove("conditions") instanceof ArrayNode conditions) {
                keep(travelling, AutoscalerAnnotations.CONDITIONS, conditions);
            }
            if (!status.has("currentReplicas")) {
                status.put("currentReplicas", 0);
            }
        }
        if (!travelling.isEmpty()) {
            ObjectNode metadata = Defaults.object(stored, "metadata");
            if (metadata.get("annotations") instanceof ObjectNode annotations) {
                annotations.properties().forEach(one -> travelling.put(one.getKey(), one.getValue()));
            }
            metadata.putObject("annotations").setAll(travelling);
        }
        return stored;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        if (served.get("spec") instanceof ObjectNode spec) {
            ArrayNode metrics = AutoscalerAnnotations.read(served,
                    AutoscalerAnnotations.METRICS) instanceof ArrayNode others
                            ? AutoscalerMetrics.targetsFromOld(others)
                            : JsonNodes.FACTORY.arrayNode();
            JsonNode cpu = spec.remove("targetCPUUtilizationPercentage");
            if (cpu != null) {
                addCpu(metrics, "target").put("type", "Utilization").set("averageUtilization", cpu);
            }
            if (metrics.isEmpty()) {
                addCpu(metrics, "target").put("type", "Utilization").put("averageUtilization", DEFAULT_CPU_UTILIZATION);
            }
            spec.set("metrics", metrics);
            if (AutoscalerAnnotations.read(served, AutoscalerAnnotations.BEHAVIOR) instanceof ObjectNode behavior
                    && !behavior.isEmpty()) {
                spec.set("behavior", behavior);
            }
        }
        if (served.get("status") instanceof ObjectNode status) {
            JsonNode cpu = status.remove("currentCPUUtilizationPercentage");
            if (AutoscalerAnnotations.read(served, AutoscalerAnnotations.CURRENT_METRICS) instanceof ArrayNode all) {
                status.set("currentMetrics", AutoscalerMetrics.valuesFromOld(all));
            } else if (cpu != null) {
                addCpu(status.putArray("currentMetrics"), "current").set("averageUtilization", cpu);
            }
            if (AutoscalerAnnotations.read(served, AutoscalerAnnotations.CONDITIONS) instanceof ArrayNode conditions) {
                conditions
                        .forEach(one -> one.asObject().putIfAbsent("lastTransitionTime", JsonNodes.FACTORY.nullNode()));
                status.set("conditions", conditions);
            }
        }
        AutoscalerAnnotations.drop(served);
        return served;
    }

    /** Returns the average CPU utilization of a metric, or null for any other metric. */
    private static @Nullable JsonNode cpuUtilization(JsonNode metric, String value) {
        boolean cpu = metric.path("type").asString("").equals("Resource")
                && metric.path("resource").path("name").asString("").equals("cpu");
        return cpu ? metric.path("resource").path(value).get("averageUtilization") : null;
    }

    private static ObjectNode addCpu(ArrayNode metrics, String value) {
        ObjectNode resource = metrics.addObject().put("type", "Resource").putObject("resource");
        return resource.put("name", "cpu").putObject(value);
    }

    private static void keep(TreeMap<String, JsonNode> travelling, String name, JsonNode value) {
        if (!value.isEmpty()) {
            travelling.put(name, JsonNodes.FACTORY
                    .stringNode(new String(JsonWriter.write(value), StandardCharsets.UTF_8)));
        }
    }
}
