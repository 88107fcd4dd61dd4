package io.myriad.interpreter.shell.process;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.syntax.Command;

/** A running shell, as signals and background jobs see it. */
public interface ShellProcess {
    /** Returns an object that stands for this shell without retaining its variables. */
    Object identity();

    /** Returns the commands of a trap; empty if the signal is ignored, and null if there is no trap. */
    @Nullable
    String trap(String signal);

    /** Runs commands as the whole body of this shell, and returns its exit code. */
    int subshell(Command commands) throws IOException, InterruptedException;
}
