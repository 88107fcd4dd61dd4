package io.myriad.interpreter.shell.syntax;

/** Thrown if a script is invalid, incomplete, or uses unsupported syntax. */
public final class SyntaxException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final boolean incomplete;

    SyntaxException(String message, boolean incomplete) {
        super(message, null, false, false);
        this.incomplete = incomplete;
    }

    /** Whether more input could complete the script. */
    public boolean isIncomplete() { return incomplete; }
}
