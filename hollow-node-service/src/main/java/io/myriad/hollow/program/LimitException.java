package io.myriad.hollow.program;

/** A user's program has reached a limit and is stopped. The message is meant for that user. */
public final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The limit that was reached. */
    public enum Limit {
        WORK, MEMORY, DEPTH, ENVIRONMENT
    }

    private final Limit limit;

    /** @param message names the limit and its value */
    public LimitException(Limit limit, String message) {
        super(message, null, false, false);
        this.limit = limit;
    }

    /** The limit that was reached. */
    public Limit limit() {
        return limit;
    }
}
