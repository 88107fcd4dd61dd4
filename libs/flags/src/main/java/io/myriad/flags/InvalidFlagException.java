package io.myriad.flags;

/** A flag or value that cannot be used; the message names it and fits one line. */
public final class InvalidFlagException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public InvalidFlagException(String message) {
        super(message);
    }

    /** The usual message. */
    public static InvalidFlagException expecting(String flag, String value, String expected) {
        return new InvalidFlagException(
                "invalid value \"" + value + "\" for " + flag + ": " + expected + " is expected");
    }
}
