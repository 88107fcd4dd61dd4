package io.myriad.cli;

/** Thrown if a child process has failed and has already printed its error. The command exits with the same code. */
final class ProgramFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    ProgramFailure(int exitCode) {
        super("exit code " + exitCode);
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
