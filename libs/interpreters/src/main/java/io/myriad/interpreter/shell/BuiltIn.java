package io.myriad.interpreter.shell;

import java.io.IOException;
import java.util.List;

/** A shell built-in: a command that can change the state of the shell. */
interface BuiltIn {
    /** @param words the command name and its arguments */
    int run(Interpreter shell, List<String> words) throws IOException, InterruptedException;
}
