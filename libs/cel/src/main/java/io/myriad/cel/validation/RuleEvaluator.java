package io.myriad.cel.validation;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;

/** Evaluates the {@code x-kubernetes-validations} of a schema. Thread-safe. */
public interface RuleEvaluator {
    /** The evaluator of a schema without rules. */
    RuleEvaluator NONE = (object, old) -> List.of();

    /**
     * Returns the rule violations of an object.
     *
     * @param old the old object of an update, or null on create
     */
    List<FieldError> check(ObjectNode object, @Nullable ObjectNode old);
}
