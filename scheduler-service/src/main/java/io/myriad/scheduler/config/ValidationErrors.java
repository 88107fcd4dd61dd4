package io.myriad.scheduler.config;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.FieldError;

/** Collects the validation errors of a configuration, in order. */
final class ValidationErrors {
    private final List<String> errors = new ArrayList<>();

    void add(FieldError error) {
        errors.add(error.field() + ": " + error.detail());
    }

    void require(boolean condition, FieldError error) {
        if (!condition) {
            add(error);
        }
    }

    /** @throws IllegalArgumentException if there are errors, aggregated into one message as upstream does */
    void raise() {
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    errors.size() == 1 ? errors.getFirst() : "[" + String.join(", ", errors) + "]");
        }
    }
}
