package io.myriad.hollow.shell;

import java.io.IOException;

/** A program that simulated containers can run. */
interface Program {
    /** Runs the program and returns its exit code. */
    int run(Invocation invocation) throws IOException, InterruptedException;
}
