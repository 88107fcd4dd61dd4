package io.myriad.hollow.shell;

import java.util.Map;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.program.LimitException;

/**
 * Expands {@code $(NAME)} in the variables and the command of one container, as a kubelet does; {@code $$} stands for a
 * dollar sign. For one thread.
 */
public final class VariableReferences {
    /** All expanded texts together. Linux has a similar limit for the arguments and the environment of a program. */
    public static final int CHARACTERS_MAX = 2 << 20;

    /** Copying is cheaper than what the shell does with a character. */
    private static final int CHARACTERS_PER_STEP = 16;

    private final Budget budget;
    private int left = CHARACTERS_MAX;

    /** @param budget charged for the work */
    public VariableReferences(Budget budget) {
        this.budget = budget;
    }

    /**
     * Replaces the references to known variables, and leaves the others as they are.
     *
     * @throws LimitException if the texts get too long
     */
    public String expand(String text, Map<String, String> variables) {
        StringBuilder expanded = new StringBuilder();
        int lastCloser = text.lastIndexOf(')');
        int from = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', from)) {
            append(expanded, text.substring(from, dollar));
            if (dollar < lastCloser && text.startsWith("$(", dollar)) {
                from = text.indexOf(')', dollar) + 1;
                append(expanded,
                        variables.getOrDefault(text.substring(dollar + 2, from - 1), text.substring(dollar, from)));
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
