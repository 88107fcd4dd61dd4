package io.myriad.apiserver.kind.validation;

import io.myriad.api.FieldError;
import io.myriad.cel.DeviceSelector;
import io.myriad.cel.NewExpressions;
import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/** Reports errors in CEL expressions as field errors. */
public final class Expressions {
    private Expressions() {}

    /** Compiles a CEL device selector and reports its errors. */
    public static void ofDevices(Check expression) {
        DeviceSelector selector = DeviceSelector.compile(expression.text());
        if (!selector.error().isEmpty()) {
            expression.invalid(selector.error());
        } else if (selector.isTooComplex()) {
            expression.forbidden("too complex, exceeds cost limit");
        } else {
            ofNewFunctions(expression);
        }
    }

    private static void ofNewFunctions(Check expression) {
        String problem = NewExpressions.problem(expression.text(), expression.features());
        if (!problem.isEmpty()) {
            expression.invalid(problem);
        }
    }

    /**
     * Compiles an expression and reports its errors.
     *
     * @param absent the error detail for a blank expression
     */
    public static AdmissionExpression check(Check expression, String absent, ExpressionScope scope,
            ExpressionResult result) {
        AdmissionExpression compiled = scope.compile(expression.text(), result);
        if (expression.text().isBlank()) {
            expression.add(FieldError.required(expression.path(), absent));
        } else if (!compiled.error().isEmpty()) {
            expression.invalid(compiled.error());
        } else {
            ofNewFunctions(expression);
        }
        return compiled;
    }
}
