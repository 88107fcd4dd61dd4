package io.myriad.api.selector;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

/**
 * A requirement on one label.
 *
 * @param key the label's key
 * @param operator the comparison operator
 * @param values the values to compare with, sorted: one for {@code EQUALS}, {@code NOT_EQUALS}, {@code GREATER_THAN}
 *         and {@code LESS_THAN}, at least one for {@code IN} and {@code NOT_IN}, none for the others
 */
public record Requirement(String key, Operator operator, Set<String> values) {
    /** The operators of label selectors. */
    public enum Operator {
        /** The label exists and has the value. */
        EQUALS("="),
        /** The label is absent or has another value. */
        NOT_EQUALS("!="),
        /** The label exists and has one of the values. */
        IN(" in "),
        /** The label is absent or has none of the values. */
        NOT_IN(" notin "),
        /** The label exists. */
        EXISTS(""),
        /** The label is absent. */
        DOES_NOT_EXIST(""),
        /** The label is a decimal integer greater than the value. */
        GREATER_THAN(">"),
        /** The label is a decimal integer less than the value. */
        LESS_THAN("<");

        private final String text;

        Operator(String text) {
            this.text = text;
        }
    }

    public Requirement {
        values = values.size() <= 1 ? Set.copyOf(values) : Collections.unmodifiableSet(new TreeSet<>(values));
    }

    /**
     * Whether a label's value matches. Readers of encoded objects look up the key themselves and call this.
     *
     * @param value the label's value, or null if the object has no such label
     */
    public boolean matches(@Nullable String value) {
        return switch (operator) {
            case EQUALS, IN -> value != null && values.contains(value);
            case NOT_EQUALS, NOT_IN -> value == null || !values.contains(value);
            case EXISTS -> value != null;
            case DOES_NOT_EXIST -> value == null;
            case GREATER_THAN -> compare(value) > 0;
            case LESS_THAN -> compare(value) < 0;
        };
    }

    /** Whether only objects that have the label can match. */
    boolean needsLabel() {
        return !matches(null);
    }

    /** Whether only objects whose label has one of the values can match. */
    boolean needsValue() {
        return operator == Operator.EQUALS || operator == Operator.IN;
    }

    /**
     * Compares a label's value with the requirement's number. Returns 0, which matches neither operator, if the value
     * is not a number.
     */
    private int compare(@Nullable String value) {
        if (value == null || !isInteger(value)) {
            return 0;
        }
        String bound = values.iterator().next();
        return isInteger(bound) ? Long.compare(Long.parseLong(value), Long.parseLong(bound)) : 0;
    }

    /** Whether {@code text} is a 64-bit decimal integer with an optional sign. */
    static boolean isInteger(String text) {
        int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        if (text.length() == start) {
            return false;
        }
        for (int i = start; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        if (text.length() - start <= 18) {
            return true;
        }
        try {
            Long.parseLong(text);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Returns the requirement's string form, which parses to an equal requirement. */
    @Override
    public String toString() {
        return switch (operator) {
            case EXISTS -> key;
            case DOES_NOT_EXIST -> "!" + key;
            case IN, NOT_IN -> key + operator.text + "(" + String.join(",", List.copyOf(values)) + ")";
            case EQUALS, NOT_EQUALS, GREATER_THAN, LESS_THAN ->
                key + operator.text + values.iterator().next();
        };
    }
}
