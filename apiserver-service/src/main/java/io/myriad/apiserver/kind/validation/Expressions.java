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
            report(expression, NewExpressions.deviceProblem(expression.text(), expression.features()));
        }
    }

    private static void report(Check expression, String problem) {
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
            report(expression, NewExpressions.problem(expression.text(), expression.features()));
        }
        return compiled;
    }
}
