package io.myriad.apiserver.kind.validation;

import io.myriad.api.FieldError;
import io.myriad.cel.AdmissionExpression;
import io.myriad.cel.DeviceSelector;
import io.myriad.cel.ExpressionResult;
import io.myriad.cel.ExpressionScope;

/** Reports errors in CEL expressions as field errors. */
public final class Expressions {
    private Expressions() {}

    /** Reports what is wrong with an expression that selects devices. */
    public static void ofDevices(Check expression) {
        DeviceSelector selector = DeviceSelector.compile(expression.text());
        if (!selector.error().isEmpty()) {
            expression.invalid(selector.error());
        } else if (selector.isTooComplex()) {
            expression.forbidden("too complex, exceeds cost limit");
        }
    }

    /**
     * Compiles an expression and reports what is wrong with it.
     *
     * @param absent what to say when there is none
     */
    public static AdmissionExpression check(Check expression, String absent, ExpressionScope scope,
            ExpressionResult result) {
        AdmissionExpression compiled = scope.compile(expression.text(), result);
        if (expression.text().isBlank()) {
            expression.add(FieldError.required(expression.path(), absent));
        } else if (!compiled.error().isEmpty()) {
            expression.invalid(compiled.error());
        }
        return compiled;
    }
}
