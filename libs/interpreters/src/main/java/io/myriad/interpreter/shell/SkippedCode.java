package io.myriad.interpreter.shell;

import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.syntax.Command;
import io.myriad.interpreter.shell.syntax.ScriptText;
import io.myriad.interpreter.shell.syntax.Word;

/**
 * What commands could do, judged from their syntax. A prediction uses it to pass over commands of which it cannot tell
 * whether they run. An {@code exit} with a failure is taken for an error check, and assumed not to be reached.
 */
final class SkippedCode {
    /** The effects that make it unsafe to pass over commands. */
    enum Effect {
        /** They end the enclosing loop, function or shell. */
        LEAVES,
        /** They take time, or change which commands follow. */
        DELAYS
    }

    private static final Set<String> LEAVING = Set.of("break", "eval", ".", "source");
    private static final Set<String> DELAYING = Set.of("continue", "sleep", "tail", "wait", "trap", "shift");
    private static final Set<String> DECLARING = Set.of("export", "local", "readonly", "read", "unset");
    private static final Set<String> ALWAYS_TRUE = Set.of("true", ":", "sleep");

    private final Interpreter shell;
    private final Set<Effect> effects = EnumSet.noneOf(Effect.class);
    private final Set<String> assigned = new HashSet<>();
    private final Set<String> visitedFunctions = new HashSet<>();
    private int loops;
    private int calls;

    SkippedCode(Interpreter shell, List<Command> commands) throws ShellException {
        this.shell = shell;
        visit(commands);
    }

    /** Whether only an error can end a loop. */
    static boolean isEndless(Interpreter shell, Command.Loop loop) throws ShellException {
        String name = loop.condition() instanceof Command.Simple simple && !simple.words().isEmpty()
                ? text(simple.words().getFirst())
                : "";
        return (loop.until() ? name.equals("false") : ALWAYS_TRUE.contains(name))
                && !new SkippedCode(shell, List.of(loop.body())).has(Effect.LEAVES);
    }

    boolean has(Effect effect) {
        return effects.contains(effect);
    }

    /** Passes over the commands, or abandons the script if they could change its course. */
    void skip() throws IOException {
        if (!effects.isEmpty()) {
            throw new NotSimulatedException();
        }
        forgetState();
    }

    /** Makes the variables and files unknown that the commands could change. */
    void forgetState() throws IOException {
        for (String variable : assigned) {
            shell.variables.forget(variable);
        }
        shell.sandbox.files.markUnknownWrites();
    }

    private void visit(List<Command> commands) throws ShellException {
        shell.sandbox.enter(1);
        try {
            for (Command command : commands) {
                shell.budget.spend(4);
                visit(command);
            }
        } finally {
            shell.sandbox.leave(1);
        }
    }

    private void visit(Command command) throws ShellException {
        switch (command) {
            case Command.Simple simple -> visitSimple(simple);
            case Command.Pipeline pipeline -> visit(pipeline.commands());
            case Command.Not not -> visit(List.of(not.command()));
            case Command.AndOr either -> visit(List.of(either.first(), either.second()));
            case Command.Sequence sequence -> visit(sequence.commands());
            case Command.Subshell subshell -> visit(List.of(subshell.body()));
            case Command.Background _ -> effects.add(Effect.DELAYS);
            case Command.If choice -> visit(List.of(choice.condition(), choice.then(), choice.otherwise()));
            case Command.Loop loop -> visitLoop(List.of(loop.condition(), loop.body()));
            case Command.For loop -> {
                assigned.add(loop.variable());
                visitLoop(List.of(loop.body()));
            }
            case Command.Case choice -> visit(choice.branches().stream().map(Command.Branch::body).toList());
            case Command.Function _ -> {
            }
            case Command.Redirected redirected -> visit(List.of(redirected.command()));
        }
    }

    private void visitLoop(List<Command> commands) throws ShellException {
        loops++;
        visit(commands);
        loops--;
    }

    private void visitSimple(Command.Simple command) throws ShellException {
        shell.budget.spend(command.assignments().size() + (long) command.words().size());
        command.assignments().forEach(assignment -> assigned.add(assignment.name()));
        List<String> words = command.words().stream().map(SkippedCode::text).toList();
        words.forEach(word -> shell.budget.spend(word.length()));
        String name = words.isEmpty() ? "" : words.getFirst();
        Command.Function function = shell.function(name);
        if (function != null && visitedFunctions.add(name)) {
            calls++;
            visit(List.of(function.body()));
            calls--;
        } else if (DECLARING.contains(name)) {
            words.stream().skip(1).map(word -> word.split("=", 2)[0]).filter(ScriptText::isName).forEach(assigned::add);
        } else if (DELAYING.contains(name)) {
            effects.add(Effect.DELAYS);
        } else if (leaves(name, words)) {
            effects.add(Effect.LEAVES);
        }
    }

    private boolean leaves(String name, List<String> words) {
        boolean fails = words.size() == 2 && words.get(1).matches("[1-9][0-9]*|\\$\\?");
        return switch (name) {
            case "exit" -> !fails;
            case "return" -> !fails && calls == 0;
            case "exec" -> words.size() > 1;
            case "break" -> loops == 0 || words.size() > 1;
            default -> LEAVING.contains(name);
        };
    }

    /** Returns a word without its quotes, and with {@code $} and the name for each parameter expansion. */
    private static String text(Word word) {
        return word.parts().stream().map(part -> switch (part) {
            case Word.Part.Text text -> text.text();
            case Word.Part.ParameterExpansion parameter -> "$" + parameter.name();
            default -> "$";
        }).collect(Collectors.joining());
    }
}
