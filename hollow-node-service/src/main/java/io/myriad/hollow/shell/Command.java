package io.myriad.hollow.shell;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** A command of a script, as {@link ScriptParser} reads it. */
sealed interface Command {
    /** Runs a program, a built-in command or a function; without words it only sets variables. */
    record Simple(List<Assignment> assignments, List<Word> words) implements Command {}

    /** Sets a variable. */
    record Assignment(String name, Word value) {}

    /** Each command reads what the one before it prints. */
    record Pipeline(List<Command> commands) implements Command {}

    /** Turns success into failure, and the other way round. */
    record Not(Command command) implements Command {}

    /** The second runs if the first has succeeded, or if it has not. */
    record Either(Command first, boolean afterSuccess, Command second) implements Command {}

    /** One after the other. */
    record Sequence(List<Command> commands) implements Command {}

    /** Runs in a copy of the shell. */
    record Subshell(Command body) implements Command {}

    record If(Command condition, Command then, Command otherwise) implements Command {}

    /** @param until whether it ends when the condition holds, not when it fails */
    record Loop(Command condition, boolean until, Command body) implements Command {}

    /** @param words null for the shell's arguments */
    record For(String variable, @Nullable List<Word> words, Command body) implements Command {}

    record Case(Word subject, List<Branch> branches) implements Command {}

    record Branch(List<Word> patterns, Command body) {}

    /** @param bytes the memory of its body */
    record Function(String name, Command body, long bytes) implements Command {}

    record Redirected(Command command, List<Redirection> redirections) implements Command {}

    /** @param target a path, a descriptor, or the input itself */
    record Redirection(int descriptor, Kind kind, Word target) {
        enum Kind {
            READ, WRITE, APPEND, DUPLICATE, DOCUMENT
        }
    }
}
