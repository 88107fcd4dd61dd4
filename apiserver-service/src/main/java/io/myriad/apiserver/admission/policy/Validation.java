package io.myriad.apiserver.admission.policy;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusReason;
import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.ExpressionScope;

/** A validation of a policy: an expression and the message for its violation. Immutable. */
record Validation(Expression condition, String message, @Nullable Expression messageExpression, StatusReason reason) {
    /** Longer results of a {@code messageExpression} are ignored, as upstream. */
    private static final int MAX_MESSAGE_CHARACTERS = 5 * 1024;

    /** The result of a failed validation. */
    record Denial(String message, StatusReason reason) {}

    static Validation of(JsonNode node, ExpressionScope scope) {
        StatusReason reason = switch (node.path("reason").asString("")) {
            case "Unauthorized" -> StatusReason.UNAUTHORIZED;
            case "Forbidden" -> StatusReason.FORBIDDEN;
            case "RequestEntityTooLarge" -> StatusReason.REQUEST_ENTITY_TOO_LARGE;
            default -> StatusReason.INVALID;
        };
        JsonNode made = node.path("messageExpression");
        return new Validation(Expression.of(node.path("expression"), scope), node.path("message").asString("").strip(),
                made.asString("").isEmpty() ? null : Expression.of(made, scope.withoutAuthorizer()), reason);
    }

    /** Evaluates the validation. Returns the denial, or null if it passes. */
    @Nullable
    Denial check(Map<String, Object> inputs, CostBudget budget) {
        return condition.holds(inputs, budget) ? null : new Denial(message(inputs, budget), reason);
    }

    private String message(Map<String, Object> inputs, CostBudget budget) {
        if (messageExpression != null) {
            try {
                String made = messageExpression.evaluate(inputs, budget) instanceof String text ? text.strip() : "";
                boolean usable = !made.isEmpty() && made.length() <= MAX_MESSAGE_CHARACTERS && made.indexOf('\n') < 0;
                if (usable) {
                    return made;
                }
            } catch (Expression.Failure e) {
                // Fall back to the static message.
            }
        }
        return message.isEmpty() ? "failed expression: " + condition.text() : message;
    }
}
