package io.myriad.interpreter.shell.process;

/** Ends the prediction of a program that needs something that is not simulated. Its caller assumes that it succeeds. */
public final class NotSimulatedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotSimulatedException() {
        super(null, null, false, false);
    }
}
