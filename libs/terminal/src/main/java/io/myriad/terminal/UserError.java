package io.myriad.terminal;

/** An error that the user can fix. Its message is printed without a stack trace. */
public final class UserError extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an error with a one-line message that states the problem and, if possible, the remedy. */
    public UserError(String message) {
        super(message);
    }

    /** Creates an error with a cause, which is shown only if stack traces are requested. */
    public UserError(String message, Throwable cause) {
        super(message, cause);
    }
}
