package io.myriad.apiserver.admission.policy;

import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/**
 * A CEL expression of a policy.
 *
 * @param text the source
 * @param program the compiled expression
 */
record Expression(String text, AdmissionExpression program) {
    /**
     * Compiles an expression whose result type is checked at evaluation, since stored policies may have dynamic types.
     */
    static Expression of(JsonNode text, ExpressionScope scope) {
        return of(text, scope, ExpressionResult.ANY);
    }

    static Expression of(JsonNode text, ExpressionScope scope, ExpressionResult result) {
        return new Expression(text.asString("").strip(), scope.compile(text.asString(""), result));
    }

    /** @throws Failure if the evaluation fails */
    Object evaluate(Map<String, Object> inputs, CostBudget budget) {
        try {
            return program.evaluate(inputs, budget);
        } catch (IllegalStateException e) {
            throw failure(e);
        }
    }

    /** @throws Failure if the evaluation fails or the result is not a boolean */
    boolean holds(Map<String, Object> inputs, CostBudget budget) {
        if (evaluate(inputs, budget) instanceof Boolean answer) {
            return answer;
        }
        throw new Failure("expression '" + text + "' resulted in error: must evaluate to bool");
    }

    /** Evaluates a mutation expression to its patch. */
    JsonNode patch(Map<String, Object> inputs, CostBudget budget) {
        if (!program.error().isEmpty()) {
            throw new Failure(program.error());
        }
        Object value = evaluate(inputs, budget);
        try {
            return AdmissionExpression.patch(value);
        } catch (IllegalStateException e) {
            throw new Failure(String.valueOf(e.getMessage()));
        }
    }

    private Failure failure(IllegalStateException failure) {
        return new Failure("expression '" + text + "' resulted in error: " + failure.getMessage());
    }

    /** The evaluation of an expression, or of a variable that it uses, failed. */
    static final class Failure extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Failure(String message) {
            super(message);
        }
    }
}
