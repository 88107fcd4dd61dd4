package io.myriad.hollow.shell;

/** Ends the prediction of a program that needs something that is not simulated. Its caller assumes that it succeeds. */
final class NotSimulatedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotSimulatedException() {
        super(null, null, false, false);
    }
}
