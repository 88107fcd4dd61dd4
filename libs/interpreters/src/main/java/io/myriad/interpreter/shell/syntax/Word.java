package io.myriad.interpreter.shell.syntax;

import java.util.List;

/**
 * A word of a script before expansion.
 *
 * @param parts its parts in order; none for an empty quoted word
 */
public record Word(List<Part> parts) {
    static final Word EMPTY = new Word(List.of());

    /** A part of a word. Quoted parts are exempt from field splitting and pattern matching. */
    public sealed interface Part {
        /** Literal text. */
        record Text(String text, boolean quoted) implements Part {}

        /**
         * A parameter expansion, such as {@code ${name:-argument}}.
         *
         * @param operator the expansion operator, or empty; {@code length} for <code>${#name}</code>
         */
        record ParameterExpansion(String name, String operator, Word argument, boolean quoted) implements Part {}

        /** A command substitution. */
        record CommandSubstitution(Command commands, boolean quoted) implements Part {}

        /** An arithmetic expansion. */
        record ArithmeticExpansion(Word expression, boolean quoted) implements Part {}
    }

    /** Returns the word's text if it has no quotes or expansions, otherwise empty. */
    public String literal() {
        return parts.size() == 1 && parts.getFirst() instanceof Part.Text text && !text.quoted() ? text.text() : "";
    }
}
