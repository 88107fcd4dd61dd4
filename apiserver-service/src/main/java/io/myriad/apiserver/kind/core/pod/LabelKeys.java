package io.myriad.apiserver.kind.core.pod;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges {@code matchLabelKeys} and {@code mismatchLabelKeys} of a new pod into its label selectors, using the pod's
 * own labels.
 */
final class LabelKeys {
    private LabelKeys() {}

    static void select(ObjectNode pod) {
        JsonNode labels = pod.path("metadata").path("labels");
        JsonNode affinity = pod.path("spec").path("affinity");
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            affinity.path(kind).path(SchedulingValidation.PREFERRED)
                    .forEach(weighted -> select(weighted.path("podAffinityTerm"), labels));
            affinity.path(kind).path(SchedulingValidation.REQUIRED).forEach(term -> select(term, labels));
        }
        pod.path("spec").path("topologySpreadConstraints").forEach(constraint -> select(constraint, labels));
    }

    private static void select(JsonNode term, JsonNode labels) {
        // An absent selector matches nothing, regardless of the keys.
        if (term.path("labelSelector") instanceof ObjectNode selector) {
            select(selector, term.path("matchLabelKeys"), "In", labels);
            select(selector, term.path("mismatchLabelKeys"), "NotIn", labels);
        }
    }

    private static void select(ObjectNode selector, JsonNode keys, String operator, JsonNode labels) {
        for (JsonNode key : keys) {
            JsonNode value = labels.path(key.stringValue(""));
            if (value.isString()) {
                selector.withArray("matchExpressions").addObject().put("key", key.stringValue(""))
                        .put("operator", operator).putArray("values").add(value);
            }
        }
    }
}
