package io.myriad.interpreter.shell.process;

import java.io.IOException;

/** An error that aborts a script, such as an unset required variable. */
public final class ShellException extends IOException {
    private static final long serialVersionUID = 1;

    private final String problem;

    public ShellException(String problem) {
        super(problem);
        this.problem = problem;
    }

    /** Returns the error message for the script's user. */
    public String problem() {
        return problem;
    }

    /** Records no stack trace, which would cost more than the failed command is charged for. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
