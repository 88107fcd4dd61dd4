package io.myriad.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;

import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.ExpressionScope;

/**
 * The compiled expressions of a policy.
 *
 * @param conditions the match conditions
 * @param variables the variables, in order; each can refer to those before it
 * @param validations the validations
 * @param annotations the audit annotations
 * @param mutations the mutations
 */
record Program(List<Expression> conditions, List<Variables.Definition> variables, List<Validation> validations,
        List<AuditAnnotation> annotations, List<Mutation> mutations) {
    /** An entry of the policy's {@code auditAnnotations}. */
    record AuditAnnotation(String key, Expression value) {}

    /** Compiles a policy's {@code spec}. Compilation errors are reported when the expression is evaluated. */
    static Program of(JsonNode spec) {
        ExpressionScope scope = ExpressionScope.ofWrite(spec.path("paramKind").isObject()).withVariables();
        List<Variables.Definition> variables = new ArrayList<>();
        for (JsonNode each : spec.path("variables")) {
            String name = each.path("name").asString("");
            Expression expression = Expression.of(each.path("expression"), scope);
            variables.add(new Variables.Definition(name, expression));
            scope = scope.with(name, expression.program());
        }
        ExpressionScope all = scope;
        return new Program(read(spec.path("matchConditions"), each -> Expression.of(each.path("expression"), all)),
                List.copyOf(variables), read(spec.path("validations"), each -> Validation.of(each, all)),
                read(spec.path("auditAnnotations"), each -> new AuditAnnotation(each.path("key").asString(""),
                        Expression.of(each.path("valueExpression"), all))),
                read(spec.path("mutations"), each -> Mutation.of(each, all)));
    }

    private static <T> List<T> read(JsonNode list, Function<JsonNode, T> reader) {
        return list.valueStream().map(reader).toList();
    }

    /** Returns the CEL activation with the policy's {@code variables} added. */
    Map<String, Object> withVariables(Map<String, Object> inputs, CostBudget budget) {
        return new Variables(variables, inputs, budget).withInputs();
    }

    /**
     * Evaluates the match conditions. One false condition skips the policy, even if others fail to evaluate.
     *
     * @param inputs the CEL activation, without {@code variables}
     * @throws Expression.Failure if no condition is false and at least one fails to evaluate
     */
    boolean applies(Map<String, Object> inputs) {
        if (conditions.isEmpty()) {
            return true;
        }
        CostBudget budget = CostBudget.ofMatchConditions();
        Map<String, Object> withoutNamespace = new HashMap<>(inputs);
        withoutNamespace.put("namespaceObject", Map.of()); // as upstream, match conditions cannot see the namespace object
        Map<String, Object> all = withVariables(withoutNamespace, budget);
        List<String> failures = new ArrayList<>();
        for (Expression condition : conditions) {
            try {
                if (!condition.holds(all, budget)) {
                    return false;
                }
            } catch (Expression.Failure e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw new Expression.Failure(
                    failures.size() == 1 ? failures.getFirst() : "[" + String.join(", ", failures) + "]");
        }
        return true;
    }
}
