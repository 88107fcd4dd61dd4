package io.myriad.controller.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/** Formats label selectors as upstream does in messages. */
public final class PrintedSelector {
    private PrintedSelector() {}

    /** Formats a LabelSelector object. */
    public static String of(JsonNode selector) {
        if (!selector.isObject()) {
            return "nil";
        }
        StringBuilder text = new StringBuilder("&LabelSelector{MatchLabels:map[string]string{");
        selector.path("matchLabels").properties().stream().sorted(Map.Entry.comparingByKey())
                .forEach(label -> text.append(label.getKey()).append(": ").append(label.getValue().asString(""))
                        .append(','));
        text.append("},MatchExpressions:[]LabelSelectorRequirement{");
        for (JsonNode expression : selector.path("matchExpressions")) {
            List<String> values = new ArrayList<>();
            expression.path("values").forEach(value -> values.add(value.asString("")));
            text.append("LabelSelectorRequirement{Key:").append(expression.path("key").asString(""))
                    .append(",Operator:").append(expression.path("operator").asString("")).append(",Values:[")
                    .append(String.join(" ", values)).append("],},");
        }
        return text.append("},}").toString();
    }
}
