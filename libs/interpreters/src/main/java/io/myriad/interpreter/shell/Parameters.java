package io.myriad.interpreter.shell;

import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.syntax.ScriptText;
import io.myriad.interpreter.shell.tool.Arithmetic;

/** Resolves shell parameters: variables, positional parameters and special parameters. */
record Parameters(Interpreter shell) {
    /** Variables that real shells set dynamically. */
    private static final Set<String> COMPUTED = Set.of("SECONDS", "LINENO", "PPID", "UID", "EUID", "BASHPID", "BASH",
            "BASH_SOURCE", "BASH_VERSION", "OSTYPE", "SHLVL");

    /** Returns the value of a parameter, or null if it is unset. */
    @Nullable
    String value(String name) {
        char first = name.charAt(0);
        if (first >= '0' && first <= '9') {
            int index = name.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt(name);
            return index == 0 ? shell.name : index <= shell.arguments.size() ? shell.arguments.get(index - 1) : null;
        }
        return switch (name) {
            case "?" -> ExitStatus.isKnown(shell.status()) ? Integer.toString(shell.status()) : Placeholder.UNKNOWN;
            case "#" -> Integer.toString(shell.arguments.size());
            case "@", "*" -> joinArguments(" ");
            case "$" -> shell.pid;
            case "!" -> shell.lastJob;
            case "-" -> letters();
            default -> {
                String value = shell.variables.get(name);
                yield value == null ? implicit(name) : value;
            }
        };
    }

    private @Nullable String implicit(String name) {
        Sandbox sandbox = shell.sandbox;
        if (name.equals("RANDOM")) {
            return sandbox.random();
        }
        if (name.equals("PWD")) {
            return sandbox.nameOf(shell.directory);
        }
        return COMPUTED.contains(name) && sandbox.predicts()
                ? Placeholder.UNKNOWN
                : sandbox.container.implicitVariable(name);
    }

    /**
     * Returns the value that the image may give a parameter without a {@link #value}, or null if it is unset. Scripts
     * rely on their own counters and flags starting unset.
     *
     * @param required whether an unset parameter would end the script
     * @param arithmetic whether it is an operand of an arithmetic expression
     */
    @Nullable
    String fromImage(String name, boolean required, boolean arithmetic) {
        if (shell.sandbox.otherVariables().isEmpty() || !ScriptText.isName(name)
                || shell.variables.hidesImageValue(name)) {
            return null;
        }
        boolean lowerCase = name.equals(name.toLowerCase(Locale.ROOT));
        if (!required && (arithmetic ? lowerCase || isAssigned(name) : lowerCase && isAssigned(name))) {
            return null;
        }
        String value = shell.sandbox.imageVariable(name);
        if (required) {
            shell.sandbox.isUndecided(Placeholder.UNKNOWN); // records the assumption that it is set
        }
        return value;
    }

    private boolean isAssigned(String name) {
        shell.budget.spend((long) shell.source.length() * name.length() / 64);
        return shell.source.contains(name + "=") || shell.source.contains(name + "+");
    }

    boolean failsIfUnset() {
        return shell.options.contains(Interpreter.Option.NOUNSET);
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
        if (value == null && failsIfUnset()) {
            throw new ShellException(name + ": parameter not set");
        }
        return value;
    }

    /** Evaluates an arithmetic expression. The result is a placeholder if any operand is one. */
    String calculate(String expression) throws ShellException {
        Operands operands = new Operands(this, shell.placeholderIn(expression));
        try {
            String value = Long.toString(Arithmetic.evaluate(expression, operands));
            return operands.placeholder.isEmpty() ? value : operands.placeholder;
        } catch (ShellException e) {
            if (operands.placeholder.isEmpty()) {
                throw e;
            }
            if (expression.contains("=")) {
                shell.sandbox.require(operands.placeholder); // an assignment may have been missed
            }
            return operands.placeholder;
        }
    }

    /** The variables of one arithmetic expression. */
    private static final class Operands implements Arithmetic.Names {
        private final Parameters parameters;
        private String placeholder;

        Operands(Parameters parameters, String placeholder) {
            this.parameters = parameters;
            this.placeholder = placeholder;
        }

        @Override
        public @Nullable String get(String name) throws ShellException {
            String set = parameters.value(name);
            String value = parameters.required(name,
                    set == null ? parameters.fromImage(name, parameters.failsIfUnset(), true) : set);
            parameters.shell.budget.spend(value == null ? 0 : value.length());
            String own = value == null ? "" : parameters.shell.placeholderIn(value);
            placeholder = Placeholder.in(placeholder + own);
            return own.isEmpty() ? value : "1";
        }

        @Override
        public void set(String name, String value) throws ShellException {
            parameters.shell.variables.set(name, placeholder.isEmpty() ? value : placeholder);
        }
    }
}
