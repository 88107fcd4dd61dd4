package io.myriad.hollow.shell;

import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Resolves shell parameters: variables, positional parameters and special parameters. */
record Parameters(Interpreter shell) implements Arithmetic.Names {
    /** Variables that real shells set dynamically. */
    private static final Set<String> COMPUTED = Set.of("RANDOM", "SECONDS", "LINENO", "PPID", "UID", "EUID", "BASHPID");

    /** Returns the value of a parameter, or null if it is unset. */
    @Nullable
    String value(String name) {
        char first = name.charAt(0);
        if (first >= '0' && first <= '9') {
            int index = name.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt(name);
            return index == 0 ? shell.name : index <= shell.arguments.size() ? shell.arguments.get(index - 1) : null;
        }
        return switch (name) {
            case "?" -> Integer.toString(shell.status());
            case "#" -> Integer.toString(shell.arguments.size());
            case "@", "*" -> joinArguments(" ");
            case "$" -> "1";
            case "!" -> null;
            case "-" -> letters();
            default -> {
                String value = shell.variables.get(name);
                if (value == null && (COMPUTED.contains(name) || shell.sandbox.container.hides(name))) {
                    shell.sandbox.markUnsupported();
                }
                yield value;
            }
        };
    }

    String joinArguments(String separator) {
        shell.arguments.forEach(argument -> shell.budget.allocate(argument.length()));
        return String.join(separator, shell.arguments);
    }

    /** Returns the field separators ({@code IFS}). */
    String separators() {
        return shell.variables.all().getOrDefault("IFS", " \t\n");
    }

    private String letters() {
        StringBuilder letters = new StringBuilder();
        shell.options.forEach(option -> letters.append(option.letter));
        return letters.toString().strip();
    }

    /** @throws ShellException if the parameter is unset and {@code set -u} is active */
    @Nullable
    String required(String name, @Nullable String value) throws ShellException {
        if (value == null && shell.options.contains(Interpreter.Option.NOUNSET)) {
            throw new ShellException(name + ": parameter not set");
        }
        return value;
    }

    @Override
    public @Nullable String get(String name) throws ShellException {
        String value = value(name);
        shell.budget.spend(value == null ? 0 : value.length());
        return required(name, value);
    }

    @Override
    public void set(String name, String value) throws ShellException {
        shell.variables.set(name, value);
    }
}
