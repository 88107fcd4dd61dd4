package io.myriad.controller;

/** Thrown if the controller manager cannot start. The message is a single line for the user. */
public final class ControllerStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ControllerStartException(String message) {
        super(message, null, false, false);
    }
}
