package io.myriad.apiserver.table;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;

/** The columns of HorizontalPodAutoscalers in both versions, with the current and target value of each metric. */
final class AutoscalerColumns {
    private static final int SHOWN_METRICS = 2;

    private AutoscalerColumns() {}

    static Columns<Row> autoscalers() {
        JsonNodeFactory nodes = JsonNodes.FACTORY;
        return Columns.named()
                .text("Reference",
                        row -> row.text("spec", "scaleTargetRef", "kind") + "/"
                                + row.text("spec", "scaleTargetRef", "name"))
                .text("Targets", AutoscalerColumns::targets)
                .text("MinPods", row -> row.textOr(Row.UNSET, "spec", "minReplicas"))
                .value("MaxPods", "string", row -> nodes.numberNode(row.integer("spec", "maxReplicas")))
                .value("Replicas", "string", row -> nodes.numberNode(row.integer("status", "currentReplicas")))
                .age(Row::age);
    }

    private static String targets(Row row) {
        List<String> texts = new ArrayList<>();
        if (row.has("spec", "targetCPUUtilizationPercentage")) {
            texts.add("cpu: " + percent(row.at("status", "currentCPUUtilizationPercentage"), Ages.UNKNOWN) + "/"
                    + percent(row.at("spec", "targetCPUUtilizationPercentage"), "<auto>"));
        }
        Iterator<ObjectView> current = row.at("status", "currentMetrics").iterator();
        for (ObjectView metric : row.at("spec", "metrics")) {
            texts.add(target(metric, current.hasNext() ? current.next() : ObjectView.absent()));
        }
        if (texts.isEmpty()) {
            return Row.NONE;
        }
        String text = String.join(", ", texts.subList(0, Math.min(SHOWN_METRICS, texts.size())));
        return texts.size() > SHOWN_METRICS ? text + " + " + (texts.size() - SHOWN_METRICS) + " more..." : text;
    }

    private static String target(ObjectView metric, ObjectView status) {
        return switch (metric.at("type").text()) {
            case "External" -> valueOrAverage(metric.at("external"), status.at("external"));
            case "Object" -> valueOrAverage(metric.at("object"), status.at("object"));
            case "Pods" -> current(status.at("pods"), "averageValue") + "/"
                    + quantity(metric.at("pods").at("target").at("averageValue"));
            case "Resource" -> resource(metric.at("resource"), status.at("resource"));
            case "ContainerResource" ->
                resource(metric.at("containerResource"), status.at("containerResource"));
            default -> "<unknown type>";
        };
    }

    private static String valueOrAverage(ObjectView metric, ObjectView status) {
        ObjectView target = metric.at("target");
        if (target.at("averageValue").isPresent()) {
            boolean known = status.at("current").at("averageValue").isPresent();
            return (known ? current(status, "averageValue") : Ages.UNKNOWN) + "/"
                    + quantity(target.at("averageValue")) + " (avg)";
        }
        return current(status, "value") + "/" + quantity(target.at("value"));
    }

    private static String resource(ObjectView metric, ObjectView status) {
        ObjectView target = metric.at("target");
        String name = metric.at("name").text();
        if (target.at("averageValue").isPresent()) {
            return name + ": " + current(status, "averageValue") + "/" + quantity(target.at("averageValue"));
        }
        String now = percent(status.at("current").at("averageUtilization"), Ages.UNKNOWN);
        return name + ": " + now + "/" + percent(target.at("averageUtilization"), "<auto>");
    }

    /** Returns the current value of a metric, or {@code <unknown>} if it has not been reported. */
    private static String current(ObjectView status, String field) {
        return status.isPresent() ? quantity(status.at("current").at(field)) : Ages.UNKNOWN;
    }

    private static String quantity(ObjectView value) {
        String text = value.text();
        return text.isEmpty() ? "0" : text;
    }

    private static String percent(ObjectView value, String defaultValue) {
        return value.isPresent() ? value.integer() + "%" : defaultValue;
    }
}
