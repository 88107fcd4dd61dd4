package io.myriad.interpreter.shell.file;

import java.io.IOException;

/** A failed file operation, with the message that Linux has for the error. */
public final class FileException extends IOException {
    /** The message for {@code ENOENT}. */
    public static final String MISSING = "No such file or directory";
    private static final long serialVersionUID = 1;

    private final String reason;

    /** Creates an exception with a message such as {@link #MISSING}. */
    public FileException(String reason) {
        super(reason);
        this.reason = reason;
    }

    /** Returns the message. */
    public String reason() {
        return reason;
    }

    /** Records no stack trace, which would cost more than the failed command is charged for. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
