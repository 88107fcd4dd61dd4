package io.myriad.flags;

/** An unknown flag or invalid value. The message is one line that names the flag. */
public final class InvalidFlagException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public InvalidFlagException(String message) {
        super(message);
    }

    /** Returns an exception that names the flag, the invalid value and the expected form. */
    public static InvalidFlagException expecting(String flag, String value, String expected) {
        return new InvalidFlagException(
                "invalid value \"" + value + "\" for " + flag + ": " + expected + " is expected");
    }
}
