package io.myriad.interpreter.shell.process;

/** Stops the interpretation of a process that does not reach its end. */
public final class HaltException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        NEVER_ENDS,
        AWAITS_STDIN,
        TIMED_OUT,
        /** A decision depends on a value that differs between pods. */
        NEEDS_POD
    }

    private final Reason reason;

    public HaltException(Reason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
