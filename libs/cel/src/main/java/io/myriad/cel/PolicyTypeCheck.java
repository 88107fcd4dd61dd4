package io.myriad.cel;

import java.util.regex.Pattern;

import dev.cel.common.CelValidationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.custom.Structural;

/** Checks the expressions of an admission policy against the schema of a kind of objects that it is about. */
public final class PolicyTypeCheck {
    /** The library lists the overloads that there are, cel-go does not. */
    private static final Pattern CANDIDATES = Pattern.compile("(?m) \\(candidates: .*\\)$");

    private final ExpressionScope scope;

    /**
     * Prepares the check.
     *
     * @param policy the policy's {@code spec}
     * @param object the schema of the objects
     * @param parameters the schema of the parameters; null if there are none, or it is not known
     */
    public PolicyTypeCheck(JsonNode policy, Structural object, @Nullable Structural parameters) {
        ExpressionScope all = ExpressionScope.ofTypedWrite(object, policy.path("paramKind").isObject(), parameters)
                .withVariables();
        for (JsonNode variable : policy.path("variables")) {
            all = all.with(variable.path("name").asString(""),
                    all.compile(variable.path("expression").asString(""), ExpressionResult.ANY));
        }
        this.scope = all;
    }

    /** What is wrong with an expression, with the place in it; empty if nothing is. */
    public String problem(String expression) {
        try {
            Environment.check(scope.compiler(null), expression);
            return "";
        } catch (CelValidationException failure) {
            return CANDIDATES.matcher(String.valueOf(failure.getMessage())).replaceAll("");
        }
    }
}
