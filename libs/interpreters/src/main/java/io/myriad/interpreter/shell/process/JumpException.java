package io.myriad.interpreter.shell.process;

/** Control flow for {@code break}, {@code continue}, {@code return} and {@code exit}. */
public final class JumpException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Target {
        NEXT_ROUND, END_OF_LOOP, CALLER, END_OF_SHELL
    }

    private final Target target;
    private final int value;

    /** @param value the number of loops to leave, or the exit code */
    public JumpException(Target target, int value) {
        super(target.name(), null, false, false);
        this.target = target;
        this.value = value;
    }

    public Target target() {
        return target;
    }

    public int value() {
        return value;
    }
}
