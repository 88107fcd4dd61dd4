package io.myriad.apiserver.kind.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Warnings for selectors that use deprecated node labels. */
public final class DeprecatedNodeLabels {
    private static final Map<String, String> TEXTS = Map.of("beta.kubernetes.io/arch",
            "deprecated since v1.14; use \"kubernetes.io/arch\" instead", "beta.kubernetes.io/os",
            "deprecated since v1.14; use \"kubernetes.io/os\" instead", "failure-domain.beta.kubernetes.io/region",
            "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead",
            "failure-domain.beta.kubernetes.io/zone",
            "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead", "beta.kubernetes.io/instance-type",
            "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead",
            "app.kubernetes.io/created-by", "deprecated since v1.9",
            "scheduler.alpha.kubernetes.io/preferAvoidPods",
            "deprecated since v1.22; use Taints and Tolerations instead", "node-role.kubernetes.io/master",
            "use \"node-role.kubernetes.io/control-plane\" instead");

    private DeprecatedNodeLabels() {}

    /** Returns the deprecation warning for a label, or null. */
    public static @Nullable String text(String label) {
        return TEXTS.get(label);
    }

    /** Returns the warnings of a {@code metav1.LabelSelector} over nodes. */
    public static List<String> ofSelector(String at, JsonNode selector) {
        List<String> texts = ofExpressions(at, selector);
        selector.path("matchLabels").forEachEntry((label, value) -> {
            String text = text(label);
            if (text != null) {
                texts.add(at + ".matchLabels." + label + ": " + text);
            }
        });
        return texts;
    }

    /** Returns the warnings of {@code matchExpressions}, in a selector or in a term of a node selector. */
    public static List<String> ofExpressions(String at, JsonNode term) {
        List<String> texts = new ArrayList<>();
        int index = 0;
        for (JsonNode expression : term.path("matchExpressions")) {
            String label = expression.path("key").stringValue("");
            String text = text(label);
            if (text != null) {
                texts.add(at + ".matchExpressions[" + index + "].key: " + label + " is " + text);
            }
            index++;
        }
        return texts;
    }
}
