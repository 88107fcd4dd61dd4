package io.myriad.hollow.shell;

/** Stops the interpretation of a process that does not reach its end. */
final class HaltException extends RuntimeException {
    private static final long serialVersionUID = 1;

    enum Reason {
        NEVER_ENDS,
        AWAITS_STDIN,
        TIMED_OUT,
        /** A decision depends on a value that differs between pods. */
        NEEDS_POD
    }

    private final Reason reason;

    HaltException(Reason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
    }

    Reason reason() {
        return reason;
    }
}
