package io.myriad.apiserver.kind.validation;

import java.util.List;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;

/** Validates lists of {@code metav1.Condition}. */
public final class ConditionValidation {
    private static final int REASON_LIMIT = 1 << 10;
    private static final int MESSAGE_LIMIT = 32 << 10;

    private ConditionValidation() {}

    public static void validate(Check conditions) {
        conditions.items(condition -> {
            condition.at("type").required().named(Names::qualifiedName);
            condition.at("status").required().oneOf("False", "True", "Unknown");
            condition.at("observedGeneration").min(0);
            condition.at("lastTransitionTime").required();
            reason(condition.at("reason").required(), REASON_LIMIT);
            condition.at("message").maxLength(MESSAGE_LIMIT);
        });
        conditions.unique("", condition -> condition.path("type").stringValue(""));
    }

    private static void reason(Check reason, int limit) {
        reason.named(text -> text.matches("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?")
                ? List.of()
                : List.of("a condition reason must be letters, digits and '_,:', beginning with a letter"));
        if (reason.text().length() > limit) {
            reason.fresh().add(FieldError.tooLong(reason.path(), limit));
        }
    }
}
