package io.myriad.cli.error;

/** An error that the user can fix. Its message is printed without a stack trace. */
public final class UserError extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** An error with one line that says what is wrong and, where it can, what to do. */
    public UserError(String message) {
        super(message);
    }

    /** An error with the failure that caused it, for those who ask for stack traces. */
    public UserError(String message, Throwable cause) {
        super(message, cause);
    }
}
