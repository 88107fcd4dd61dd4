package io.myriad.apiserver.admission.webhook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/** The {@code matchConditions} of a webhook. Immutable; compiled when the first request matches the webhook's rules. */
final class MatchConditions {
    /** A match condition that is false or failed to evaluate. */
    record Unmet(String name, boolean failed, String why) {}

    private record Condition(String name, AdmissionExpression expression) {}

    private static final ExpressionScope SCOPE = ExpressionScope.ofWrite(false);

    private final JsonNode definitions;
    private volatile @Nullable List<Condition> compiled;

    private MatchConditions(JsonNode definitions) {
        this.definitions = definitions;
    }

    static MatchConditions of(JsonNode conditions) {
        return new MatchConditions(conditions);
    }

    /**
     * Returns the first false condition, else the first that failed to evaluate, or null if all are true.
     *
     * @param request the {@code request} of the AdmissionReview
     * @param authorizer supplies the CEL variable {@code authorizer}
     */
    @Nullable
    Unmet unmet(ObjectNode request, Supplier<Map<String, Object>> authorizer) {
        if (definitions.isEmpty()) {
            return null;
        }
        Map<String, Object> values = new HashMap<>(authorizer.get());
        values.put("object", AdmissionExpression.value(request.path("object")));
        values.put("oldObject", AdmissionExpression.value(request.path("oldObject")));
        values.put("namespaceObject", Map.of());
        values.put("request", AdmissionExpression.value(withoutObjects(request)));
        CostBudget budget = CostBudget.ofMatchConditions();
        Unmet failure = null;
        for (Condition condition : conditions()) {
            try {
                if (!condition.expression.holds(values, budget)) {
                    return new Unmet(condition.name, false, "it is false");
                }
            } catch (IllegalStateException e) {
                failure = failure != null
                        ? failure
                        : new Unmet(condition.name, true, String.valueOf(e.getMessage()));
            }
        }
        return failure;
    }

    private static ObjectNode withoutObjects(ObjectNode request) {
        ObjectNode shown = request.objectNode();
        request.forEachEntry((name, value) -> {
            if (!name.equals("object") && !name.equals("oldObject")) {
                shown.set(name, value);
            }
        });
        return shown;
    }

    private List<Condition> conditions() {
        List<Condition> known = compiled;
        if (known == null) {
            List<Condition> made = new ArrayList<>();
            for (JsonNode definition : definitions) {
                made.add(new Condition(definition.path("name").asString(""), SCOPE
                        .compile(definition.path("expression").asString(""), ExpressionResult.ANY)));
            }
            known = List.copyOf(made);
            compiled = known;
        }
        return known;
    }
}
