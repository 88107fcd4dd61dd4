package io.myriad.interpreter.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.syntax.Pattern;
import io.myriad.interpreter.shell.syntax.Word;
import io.myriad.interpreter.shell.syntax.Word.Part;

/** Expands words into fields: substitution, field splitting and pathname expansion. Each instance is used once. */
final class Expansion {
    private final Interpreter shell;
    private final String separators;
    private final List<String> fields = new ArrayList<>();
    /** The current field, as a {@link Pattern} in which quoted characters are escaped. */
    private final StringBuilder field = new StringBuilder();
    private boolean open;
    /** Whether whitespace ended the last field, in which case a following separator is part of the same delimiter. */
    private boolean afterBlank;

    private Expansion(Interpreter shell) {
        this.shell = shell;
        this.separators = shell.parameters.separators();
    }

    /** Expands words into fields. */
    static List<String> fields(Interpreter shell, List<Word> words) throws IOException, InterruptedException {
        List<String> fields = new ArrayList<>(words.size());
        for (Word word : shell.isBash ? Braces.expand(words, shell.budget) : words) {
            Expansion expansion = new Expansion(shell);
            expansion.expand(word, true, false);
            expansion.close();
            for (String pattern : expansion.fields) {
                List<String> files = Pattern.isSpecial(pattern) ? shell.match(pattern) : List.of();
                if (files.isEmpty()) {
                    fields.add(Pattern.unquote(pattern));
                } else {
                    fields.addAll(files);
                }
            }
        }
        return fields;
    }

    /** Expands a word without field splitting, as in a variable assignment. */
    static String text(Interpreter shell, Word word) throws IOException, InterruptedException {
        return Pattern.unquote(pattern(shell, word));
    }

    /** Expands a word into a pattern. */
    static String pattern(Interpreter shell, Word word) throws IOException, InterruptedException {
        Expansion expansion = new Expansion(shell);
        expansion.expand(word, false, false);
        return expansion.field.toString();
    }

    /** @param splitsText whether literal text is split too, as in the argument of a parameter expansion */
    private void expand(Word word, boolean splits, boolean splitsText) throws IOException, InterruptedException {
        shell.budget.spend(1L + word.parts().size());
        shell.sandbox.enter(1);
        try {
            for (Part part : word.parts()) {
                switch (part) {
                    case Part.Text text -> add(text.text(), text.quoted(), splitsText);
                    case Part.ParameterExpansion variable -> expand(variable, splits);
                    case Part.CommandSubstitution output ->
                        add(shell.output(output.commands()), output.quoted(), splits);
                    case Part.ArithmeticExpansion sum ->
                        add(sum(sum.expression()), sum.quoted(), splits);
                }
            }
        } finally {
            shell.sandbox.leave(1);
        }
    }

    private String sum(Word expression) throws IOException, InterruptedException {
        String text = text(shell, expression);
        shell.budget.spend(text.length());
        return shell.parameters.calculate(text);
    }

    private void expand(Part.ParameterExpansion variable, boolean splits) throws IOException, InterruptedException {
        String name = variable.name();
        if (variable.operator().isEmpty() && (name.equals("@") || name.equals("*"))) {
            addArguments(name.equals("@"), variable.quoted(), splits);
            return;
        }
        String value = shell.parameters.value(name);
        String operator = variable.operator();
        if (value == null) {
            boolean hasDefault = operator.endsWith("-") || operator.endsWith("=");
            value = shell.parameters.fromImage(name, operator.endsWith("?")
                    || (shell.parameters.failsIfUnset() && !hasDefault && !operator.endsWith("+")), false);
            if (value != null && hasDefault) {
                addLikelyDefault(variable, splits);
                return;
            }
        }
        String placeholder = value == null || operator.isEmpty() ? "" : shell.placeholderIn(value);
        if (!placeholder.isEmpty()) {
            if (operator.endsWith("?")) {
                shell.sandbox.isUndecided(placeholder); // an unknown value is assumed to be set
            }
            add(placeholder, variable.quoted(), splits);
            return;
        }
        boolean missing = value == null || operator.startsWith(":") && value.isEmpty();
        switch (operator) {
            case ":-", "-" -> {
                if (missing) {
                    expand(variable.argument(), splits, splits && !variable.quoted());
                    return;
                }
            }
            case ":=", "=" -> {
                if (missing) {
                    value = text(shell, variable.argument());
                    shell.set(name, value);
                }
            }
            case ":+", "+" -> {
                if (!missing) {
                    expand(variable.argument(), splits, splits && !variable.quoted());
                }
                return;
            }
            case ":?", "?" -> {
                if (missing) {
                    String message = text(shell, variable.argument());
                    throw new ShellException(name + ": " + (message.isEmpty() ? "parameter not set" : message));
                }
            }
            default -> value = shell.parameters.required(name, value);
        }
        String known = value == null ? "" : value;
        add(switch (operator) {
            case "length" -> {
                shell.budget.spend(known.length() / 16);
                yield Integer.toString(known.codePointCount(0, known.length()));
            }
            case "#", "##", "%", "%%" -> trimmed(known, operator, pattern(shell, variable.argument()));
            default -> known;
        }, variable.quoted(), splits);
    }

    /** Adds the default of a variable that the image may set. A log shows it, but no decision rests on it. */
    private void addLikelyDefault(Part.ParameterExpansion variable, boolean splits)
            throws IOException, InterruptedException {
        String likely = text(shell, variable.argument()) + Placeholder.UNKNOWN;
        if (variable.operator().endsWith("=")) {
            shell.set(variable.name(), likely);
        }
        add(likely, variable.quoted(), splits);
    }

    /** Removes the shortest or longest prefix or suffix that matches the pattern. */
    private String trimmed(String value, String operator, String pattern) {
        boolean begin = operator.startsWith("#");
        boolean longest = operator.length() == 2;
        for (int i = 0; i <= value.length(); i++) {
            shell.budget.spend(value.length() / 16 + 1L); // the cost of copying the substring
            int length = longest ? value.length() - i : i;
            int cut = begin ? length : value.length() - length;
            if (Pattern.matches(pattern, begin ? value.substring(0, cut) : value.substring(cut), shell.budget)) {
                return begin ? value.substring(cut) : value.substring(0, cut);
            }
        }
        return value;
    }

    /** Expands the positional parameters. Each becomes its own field for {@code $@}, or if unquoted. */
    private void addArguments(boolean each, boolean quoted, boolean splits) {
        List<String> arguments = shell.arguments;
        if (!splits || quoted && !each) {
            String separator = each ? " " : separators.isEmpty() ? "" : separators.substring(0, 1);
            add(shell.parameters.joinArguments(separator), true, false);
            return;
        }
        if (arguments.isEmpty() && field.isEmpty()) {
            open = false; // "$@" without arguments yields no field, not even an empty one
        }
        for (int i = 0; i < arguments.size(); i++) {
            if (i > 0) {
                close();
            }
            add(arguments.get(i), quoted, true);
        }
    }

    private void add(String text, boolean quoted, boolean splits) {
        shell.budget.allocate(text.length());
        if (quoted) {
            field.append(Pattern.quote(text));
            open = true;
        } else if (splits) {
            split(text);
        } else {
            field.append(text.replace("\\", "\\\\"));
            open |= !text.isEmpty();
        }
    }

    private void split(String text) {
        shell.budget.spend(Fields.work(text, separators));
        for (char c : text.toCharArray()) {
            if (separators.indexOf(c) < 0) {
                field.append(c == '\\' ? "\\" : "").append(c);
                open = true;
                afterBlank = false;
            } else if (Character.isWhitespace(c)) {
                afterBlank |= open;
                close();
            } else {
                open |= !afterBlank;
                afterBlank = false;
                close();
            }
        }
    }

    private void close() {
        if (open) {
            shell.budget.occupy(Budget.bytes(0));
            fields.add(field.toString());
            field.setLength(0);
            open = false;
        }
    }
}
