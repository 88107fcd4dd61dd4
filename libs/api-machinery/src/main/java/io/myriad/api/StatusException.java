package io.myriad.api;

/**
 * Ends a request with a {@link Status}. Has no stack trace, because it is a response and not a fault, and creating
 * the trace would make every rejected request more expensive.
 */
public class StatusException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Status status;

    public StatusException(Status status) {
        super(status.message(), null, false, false);
        this.status = status;
    }

    /** Returns the Status to respond with. */
    public Status status() {
        return status;
    }
}
