package io.myriad.cel;

import org.jspecify.annotations.Nullable;

import io.myriad.api.custom.Structural;

/**
 * A rule that was compiled.
 *
 * @param rule the rule
 * @param program what evaluates it, or null when it could not be compiled
 * @param usesOldSelf whether it is about changes
 * @param message makes the message of a violation, or null
 * @param error why it could not be compiled, or empty
 * @param messageError why the message could not be, or empty
 * @param cost what one evaluation costs at most
 * @param messageCost what making the message costs at most
 */
record CompiledRule(Structural.Rule rule, @Nullable Program program, boolean usesOldSelf,
        @Nullable Program message, String error, String messageError,
        double cost, double messageCost) {
    /** Whether the rule holds for values that were not there before, where it names {@code oldSelf}. */
    boolean optionalOldSelf() {
        return Boolean.TRUE.equals(rule.optionalOldSelf());
    }

    /** The rule with what makes its message. */
    CompiledRule withMessage(@Nullable Program made, String failure, double costOfMessage) {
        return new CompiledRule(rule, program, usesOldSelf, made, error, failure, cost, costOfMessage);
    }
}
