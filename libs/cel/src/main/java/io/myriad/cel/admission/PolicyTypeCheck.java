package io.myriad.cel.admission;

import java.util.regex.Pattern;

import dev.cel.common.CelValidationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.custom.Structural;
import io.myriad.cel.Environment;

/** Type-checks the expressions of an admission policy against the schema of one matched kind. */
public final class PolicyTypeCheck {
    /** The list of candidate overloads, which cel-java adds to its errors and cel-go does not. */
    private static final Pattern CANDIDATES = Pattern.compile("(?m) \\(candidates: .*\\)$");

    private final ExpressionScope scope;

    /**
     * Creates a type checker.
     *
     * @param policy the policy's {@code spec}
     * @param object the schema of the matched kind
     * @param parameters the schema of the params; null if there are none or it is unknown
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

    /** Returns the type errors of an expression with their positions, or an empty string. */
    public String problem(String expression) {
        try {
            Environment.check(scope.compiler(null), expression);
            return "";
        } catch (CelValidationException e) {
            return CANDIDATES.matcher(String.valueOf(e.getMessage())).replaceAll("");
        }
    }
}
