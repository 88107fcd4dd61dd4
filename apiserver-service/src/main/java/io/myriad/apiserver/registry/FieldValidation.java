package io.myriad.apiserver.registry;

/** How unknown and duplicate fields are treated ({@code fieldValidation}). */
public enum FieldValidation {
    /** Drop them silently. */
    IGNORE,
    /** Drop them with a warning. */
    WARN,
    /** Reject the request. */
    STRICT
}
