package io.myriad.scheduler.core;

/** Thrown if a non-ignorable extender fails. The message names the extender and the cause. */
public final class ExtenderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ExtenderException(String message) {
        super(message);
    }
}
