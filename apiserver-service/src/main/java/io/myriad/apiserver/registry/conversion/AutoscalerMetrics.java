package io.myriad.apiserver.registry.conversion;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * Converts metrics and behavior to and from the round-trip annotations of {@code autoscaling/v1}. Their format differs
 * from {@code autoscaling/v2}: metrics use the field names of an older version, and {@code behavior} uses Go field
 * names. It must stay compatible with annotations written by kube-apiserver.
 */
final class AutoscalerMetrics {
    /** The metric source types, in serialization order. */
    private static final List<String> SOURCES = List.of("object", "pods", "resource", "containerResource", "external");
    private static final List<String> DIRECTIONS = List.of("scaleUp", "scaleDown");

    private AutoscalerMetrics() {}

    /** Converts {@code spec.metrics} to the annotation format. */
    static ArrayNode targetsToOld(JsonNode metrics) {
        return each(metrics, (source, metric) -> toOld(source, metric, "target"));
    }

    /** Converts {@code status.currentMetrics} to the annotation format. */
    static ArrayNode valuesToOld(JsonNode metrics) {
        return each(metrics, (source, metric) -> toOld(source, metric, "current"));
    }

    /** The reverse of {@link #targetsToOld}. */
    static ArrayNode targetsFromOld(JsonNode metrics) {
        return each(metrics, (source, metric) -> fromOld(source, metric, "target"));
    }

    /** The reverse of {@link #valuesToOld}. */
    static ArrayNode valuesFromOld(JsonNode metrics) {
        return each(metrics, (source, metric) -> fromOld(source, metric, "current"));
    }

    private interface Form {
        ObjectNode of(String source, JsonNode metric);
    }

    private static ArrayNode each(JsonNode metrics, Form form) {
        ArrayNode converted = JsonNodes.FACTORY.arrayNode();
        for (JsonNode metric : metrics) {
            ObjectNode one = converted.addObject();
            set(one, "type", metric.get("type"));
            for (String source : SOURCES) {
                if (metric.get(source) instanceof ObjectNode content) {
                    one.set(source, form.of(source, content));
                }
            }
        }
        return converted;
    }

    private static ObjectNode toOld(String source, JsonNode metric, String value) {
        ObjectNode old = JsonNodes.FACTORY.objectNode();
        JsonNode amount = metric.path(value);
        JsonNode name = metric.path("metric").get("name");
        JsonNode selector = metric.path("metric").get("selector");
        boolean aim = value.equals("target");
        switch (source) {
            case "object" -> {
                ObjectNode described = old.putObject("target");
                for (String field : List.of("kind", "name", "apiVersion")) {
                    set(described, field, metric.path("describedObject").get(field));
                }
                set(old, "metricName", name);
                set(old, aim ? "targetValue" : "currentValue", orZero(amount.get("value")));
                set(old, "selector", selector);
                set(old, "averageValue", amount.get("averageValue"));
            }
            case "pods" -> {
                set(old, "metricName", name);
                set(old, value + "AverageValue", orZero(amount.get("averageValue")));
                set(old, "selector", selector);
            }
            case "external" -> {
                set(old, "metricName", name);
                set(old, "metricSelector", selector);
                set(old, value + "Value", aim ? amount.get("value") : orZero(amount.get("value")));
                set(old, value + "AverageValue", amount.get("averageValue"));
            }
            default -> {
                set(old, "name", metric.get("name"));
                set(old, value + "AverageUtilization", amount.get("averageUtilization"));
                set(old, value + "AverageValue",
                        aim ? amount.get("averageValue") : orZero(amount.get("averageValue")));
                set(old, "container", metric.get("container"));
            }
        }
        return old;
    }

    private static ObjectNode fromOld(String source, JsonNode old, String value) {
        ObjectNode metric = JsonNodes.FACTORY.objectNode();
        ObjectNode amount = JsonNodes.FACTORY.objectNode();
        boolean aim = value.equals("target");
        if (source.equals("object") && old.get("target") instanceof ObjectNode described) {
            metric.set("describedObject", described);
        }
        set(metric, "name", old.get("name"));
        set(metric, "container", old.get("container"));
        JsonNode utilization = old.get(value + "AverageUtilization");
        JsonNode average = old.get(source.equals("object") ? "averageValue" : value + "AverageValue");
        JsonNode plain = old.get(value + "Value");
        if (source.equals("object") && aim && average != null && plain != null
                && plain.asString("").equals("0")) {
            plain = null;
        }
        if (aim) {
            amount.put("type", targetType(source, utilization, average, plain));
        }
        set(amount, "value", plain);
        set(amount, "averageValue", average);
        set(amount, "averageUtilization", utilization);
        metric.set(value, amount);
        if (old.has("metricName")) {
            ObjectNode identifier = metric.putObject("metric");
            set(identifier, "name", old.get("metricName"));
            set(identifier, "selector", old.get(source.equals("external") ? "metricSelector" : "selector"));
        }
        return metric;
    }

    private static String targetType(String source, @Nullable JsonNode utilization, @Nullable JsonNode average,
            @Nullable JsonNode plain) {
        return switch (source) {
            case "pods" -> "AverageValue";
            case "object" -> average == null ? "Value" : "AverageValue";
            case "external" -> plain == null ? "AverageValue" : "Value";
            default -> utilization == null ? "AverageValue" : "Utilization";
        };
    }

    /** Converts {@code spec.behavior} to the annotation format: Go field names, and null for absent fields. */
    static ObjectNode behaviorToOld(JsonNode behavior) {
        ObjectNode old = JsonNodes.FACTORY.objectNode();
        for (String direction : DIRECTIONS) {
            if (!(behavior.get(direction) instanceof ObjectNode rules)) {
                old.putNull(capitalize(direction));
                continue;
            }
            ObjectNode oldRules = old.putObject(capitalize(direction));
            for (String field : List.of("stabilizationWindowSeconds", "selectPolicy", "policies", "tolerance")) {
                JsonNode value = rules.get(field);
                oldRules.set(capitalize(field), value == null
                        ? JsonNodes.FACTORY.nullNode()
                        : field.equals("policies") ? capitalized(value) : value);
            }
        }
        return old;
    }

    private static ArrayNode capitalized(JsonNode policies) {
        ArrayNode copy = JsonNodes.FACTORY.arrayNode();
        for (JsonNode policy : policies) {
            ObjectNode one = copy.addObject();
            policy.forEachEntry((name, value) -> one.set(capitalize(name), value));
        }
        return copy;
    }

    private static String capitalize(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static JsonNode orZero(@Nullable JsonNode quantity) {
        return quantity == null ? JsonNodes.FACTORY.stringNode("0") : quantity;
    }

    private static void set(ObjectNode object, String name, @Nullable JsonNode value) {
        if (value != null) {
            object.set(name, value);
        }
    }
}
