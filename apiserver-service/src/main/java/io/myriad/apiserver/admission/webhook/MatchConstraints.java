package io.myriad.apiserver.admission.webhook;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;

/**
 * The requests that a webhook, policy or policy binding matches. Immutable.
 *
 * @param rules the resource rules; in a binding, an empty list matches everything
 * @param excluded the {@code excludeResourceRules}
 * @param equivalent whether the {@code matchPolicy} is {@code Equivalent}
 * @param namespaceSelector selects by the labels of the namespace
 * @param objectSelector selects by the labels of the object
 */
public record MatchConstraints(List<Rule> rules, List<Rule> excluded, boolean equivalent,
        LabelSelector namespaceSelector, LabelSelector objectSelector) {
    /** Parses the {@code matchConstraints} of a policy or the {@code matchResources} of a binding. */
    public static MatchConstraints of(JsonNode constraints) {
        return new MatchConstraints(rules(constraints.path("resourceRules")),
                rules(constraints.path("excludeResourceRules")), equivalent(constraints),
                selector(constraints.path("namespaceSelector")), selector(constraints.path("objectSelector")));
    }

    static List<Rule> rules(JsonNode list) {
        List<Rule> rules = new ArrayList<>();
        list.forEach(rule -> rules.add(Rule.of(rule)));
        return List.copyOf(rules);
    }

    static boolean equivalent(JsonNode definition) {
        return !definition.path("matchPolicy").asString("Equivalent").equals("Exact");
    }

    /** Parses a label selector; an absent one matches everything. */
    public static LabelSelector selector(JsonNode selector) {
        return selector.isObject() ? LabelSelector.of(selector) : LabelSelector.everything();
    }
}
