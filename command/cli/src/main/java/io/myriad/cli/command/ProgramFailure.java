package io.myriad.cli.command;

/** Ends the command with an exit code, after it or a child process has printed the cause. */
public final class ProgramFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    public ProgramFailure(int exitCode) {
        super("exit code " + exitCode);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
