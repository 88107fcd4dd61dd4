package io.myriad.hollow.shell;

/** Control flow for {@code break}, {@code continue}, {@code return} and {@code exit}. */
final class JumpException extends RuntimeException {
    private static final long serialVersionUID = 1;

    enum Target {
        NEXT_ROUND, END_OF_LOOP, CALLER, END_OF_SHELL
    }

    private final Target target;
    private final int value;

    /** @param value the number of loops to leave, or the exit code */
    JumpException(Target target, int value) {
        super(target.name(), null, false, false);
        this.target = target;
        this.value = value;
    }

    Target target() {
        return target;
    }

    int value() {
        return value;
    }
}
