package io.myriad.interpreter.shell.process;

import java.io.IOException;

/** A program that simulated containers can run. */
public interface Program {
    /** Runs the program and returns its exit code. */
    int run(Invocation invocation) throws IOException, InterruptedException;
}
