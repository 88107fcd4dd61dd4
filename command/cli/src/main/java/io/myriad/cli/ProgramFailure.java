package io.myriad.cli;

/** Ends the command with an exit code, after it or a child process has printed the cause. */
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
