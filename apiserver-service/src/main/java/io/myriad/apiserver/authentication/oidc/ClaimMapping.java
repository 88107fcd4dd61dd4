package io.myriad.apiserver.authentication.oidc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.cel.common.values.NullValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ClaimValues;

/**
 * Maps a claim with an optional prefix, or a CEL expression, to an attribute of the user.
 *
 * @param claim the claim's name; empty if there is an expression
 * @param prefix prepended to each value of the claim
 * @param expression a CEL expression over {@code claims}, or null
 */
record ClaimMapping(String claim, String prefix, @Nullable AdmissionExpression expression) {
    /** The mapping for an attribute that is not configured. */
    static final ClaimMapping NONE = new ClaimMapping("", "", null);

    /** Maps the claims to a single string. A named claim must be present. */
    String value(JsonNode claims) throws InvalidTokenException {
        if (expression == null) {
            return claim.isEmpty() ? "" : prefix + Claims.required(claims, claim);
        }
        return text(evaluate(expression, "claims", ClaimValues.of(claims)));
    }

    /**
     * Maps the claims to a list of strings; empty for a missing claim. Empty strings from an expression are dropped.
     */
    List<String> values(JsonNode claims) throws InvalidTokenException {
        if (expression == null) {
            return claim.isEmpty()
                    ? List.of()
                    : Claims.texts(claims.path(claim), claim).stream().map(value -> prefix + value).toList();
        }
        Object result = evaluate(expression, "claims", ClaimValues.of(claims));
        List<String> values = new ArrayList<>();
        if (!(result instanceof NullValue) && !(result instanceof com.google.protobuf.NullValue)) {
            for (Object one : result instanceof List<?> list ? list : List.of(result)) {
                values.add(text(one));
            }
        }
        values.removeIf(String::isEmpty);
        return values;
    }

    private static String text(Object result) throws InvalidTokenException {
        if (result instanceof String text) {
            return text;
        }
        throw new InvalidTokenException("an expression returned a value that is not a string");
    }

    /** Evaluates an expression over one variable. */
    static Object evaluate(AdmissionExpression expression, String variable, Object value)
            throws InvalidTokenException {
        try {
            return expression.evaluate(Map.of(variable, value));
        } catch (IllegalStateException e) {
            throw new InvalidTokenException("failed to evaluate an expression: " + e.getMessage());
        }
    }
}
