package io.myriad.cel.validation;

import org.jspecify.annotations.Nullable;

import io.myriad.api.custom.Structural;
import io.myriad.cel.Program;

/**
 * A compiled validation rule.
 *
 * @param rule the source rule
 * @param program the compiled expression, or null if compilation failed
 * @param usesOldSelf whether it is a transition rule
 * @param message the compiled {@code messageExpression}, or null
 * @param error the rule's compilation error, or empty
 * @param messageError the compilation error of the {@code messageExpression}, or empty
 * @param cost the estimated maximum cost of one evaluation
 * @param messageCost the estimated maximum cost of the {@code messageExpression}
 */
record CompiledRule(Structural.Rule rule, @Nullable Program program, boolean usesOldSelf,
        @Nullable Program message, String error, String messageError,
        double cost, double messageCost) {
    /** Whether a transition rule is also evaluated when there is no old value. */
    boolean optionalOldSelf() {
        return Boolean.TRUE.equals(rule.optionalOldSelf());
    }

    /** Returns a copy with the compiled {@code messageExpression}. */
    CompiledRule withMessage(@Nullable Program made, String failure, double costOfMessage) {
        return new CompiledRule(rule, program, usesOldSelf, made, error, failure, cost, costOfMessage);
    }
}
