package io.myriad.interpreter.shell.process;

/** Exit statuses. Those above 255 occur only in predictions, and stand for a status that is not known. */
public final class ExitStatus {
    public static final int KILLED = 137;
    public static final int TERMINATED = 143;
    /** The status of a command that is not simulated, and is assumed to have succeeded. */
    public static final int ASSUMED = 256;
    /** The status of a condition that may be true or false. */
    public static final int UNDECIDED = 257;

    private ExitStatus() {}

    public static boolean isKnown(int status) {
        return status < ASSUMED;
    }

    public static boolean isFailure(int status) {
        return status != 0 && isKnown(status);
    }
}
