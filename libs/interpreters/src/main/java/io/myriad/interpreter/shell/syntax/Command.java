package io.myriad.interpreter.shell.syntax;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** A node of a script's syntax tree, as parsed by {@link ScriptParser}. */
public sealed interface Command {
    /** A simple command: runs a program, built-in or function. Without words it only assigns variables. */
    record Simple(List<Assignment> assignments, List<Word> words) implements Command {}

    /** A variable assignment. */
    record Assignment(String name, Word value) {}

    /** A pipeline: each command reads the output of the previous one. */
    record Pipeline(List<Command> commands) implements Command {}

    /** Negates a command's exit status ({@code !}). */
    record Not(Command command) implements Command {}

    /** An AND-OR list: runs the second command if the first succeeded ({@code &&}) or failed ({@code ||}). */
    record AndOr(Command first, boolean afterSuccess, Command second) implements Command {}

    /** A list of commands that run sequentially. */
    record Sequence(List<Command> commands) implements Command {}

    /** Runs its body in a copy of the shell's state. */
    record Subshell(Command body) implements Command {}

    /** Runs its body in a subshell without waiting for it ({@code &}). */
    record Background(Command body) implements Command {}

    record If(Command condition, Command then, Command otherwise) implements Command {}

    /** @param until true for an {@code until} loop, false for a {@code while} loop */
    record Loop(Command condition, boolean until, Command body) implements Command {}

    /** @param words the words to iterate over, or null for the positional parameters */
    record For(String variable, @Nullable List<Word> words, Command body) implements Command {}

    record Case(Word subject, List<Branch> branches) implements Command {}

    record Branch(List<Word> patterns, Command body) {}

    /** @param bytes the memory used by the function's body */
    record Function(String name, Command body, long bytes) implements Command {}

    record Redirected(Command command, List<Redirection> redirections) implements Command {}

    /** @param target a path, a file descriptor, or the text of a here-document */
    record Redirection(int descriptor, Kind kind, Word target) {
        public enum Kind {
            READ, WRITE, APPEND, DUPLICATE, DOCUMENT
        }
    }
}
