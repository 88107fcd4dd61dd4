package io.myriad.interpreter.limit;

/** Thrown when a user-supplied program exceeds a limit. The message is shown to that user. */
public final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The kind of limit. */
    public enum Limit {
        WORK, MEMORY, DEPTH, ENVIRONMENT
    }

    private final Limit limit;

    /** @param message names the limit and its value */
    public LimitException(Limit limit, String message) {
        super(message, null, false, false);
        this.limit = limit;
    }

    /** Returns the limit that was exceeded. */
    public Limit limit() {
        return limit;
    }
}
