package io.myriad.hollow.command;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.LimitException;

/**
 * Expands {@code $(NAME)} references in one container's environment and command, as a kubelet does; {@code $$} escapes
 * a dollar sign. Not thread-safe.
 */
final class VariableReferences {
    /**
     * Limit on the total length of all expanded strings. Linux has a similar limit on a process's arguments and
     * environment.
     */
    static final int CHARACTERS_MAX = 2 << 20;

    /** Copying a character costs less than interpreting it. */
    private static final int CHARACTERS_PER_STEP = 16;

    private final Budget budget;
    private int left = CHARACTERS_MAX;

    /** @param budget the budget to charge */
    VariableReferences(Budget budget) {
        this.budget = budget;
    }

    /**
     * Replaces references to known variables and leaves the others unchanged.
     *
     * @throws LimitException if the total length exceeds the limit
     */
    String expand(String text, Function<String, @Nullable String> variables) {
        StringBuilder expanded = new StringBuilder();
        int lastCloser = text.lastIndexOf(')');
        int from = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', from)) {
            append(expanded, text.substring(from, dollar));
            if (dollar < lastCloser && text.startsWith("$(", dollar)) {
                from = text.indexOf(')', dollar) + 1;
                String value = variables.apply(text.substring(dollar + 2, from - 1));
                append(expanded, value == null ? text.substring(dollar, from) : value);
            } else {
                from = dollar + (text.startsWith("$$", dollar) ? 2 : 1);
                append(expanded, "$");
            }
        }
        append(expanded, text.substring(from));
        return expanded.toString();
    }

    private void append(StringBuilder expanded, String text) {
        if (text.length() > left) {
            throw new LimitException(LimitException.Limit.ENVIRONMENT, "argument list too long: variables and arguments"
                    + " expand to more than " + (CHARACTERS_MAX >> 20) + " MiB");
        }
        budget.spend(text.length() / CHARACTERS_PER_STEP);
        left -= text.length();
        expanded.append(text);
    }
}
