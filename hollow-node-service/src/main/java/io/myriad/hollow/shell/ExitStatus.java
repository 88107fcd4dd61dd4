package io.myriad.hollow.shell;

/** Exit statuses. Those above 255 occur only in predictions, and stand for a status that is not known. */
final class ExitStatus {
    static final int KILLED = 137;
    static final int TERMINATED = 143;
    /** The status of a command that is not simulated, and is assumed to have succeeded. */
    static final int ASSUMED = 256;
    /** The status of a condition that may be true or false. */
    static final int UNDECIDED = 257;

    private ExitStatus() {}

    static boolean isKnown(int status) {
        return status < ASSUMED;
    }

    static boolean isFailure(int status) {
        return status != 0 && isKnown(status);
    }
}
