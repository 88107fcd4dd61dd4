package io.myriad.control.client;

import org.jspecify.annotations.Nullable;

/**
 * No response was received: the server was unreachable, the connection broke, or the request timed out. The outcome of
 * a write is then unknown. Has no stack trace, because it is expected in normal operation.
 */
public sealed class TransportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean sent;

    /**
     * @param message the failure, including the server's address
     * @param sent whether the request may have reached the server
     */
    public TransportException(String message, boolean sent, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.sent = sent;
    }

    /** Whether the request may have reached the server. If false, it certainly had no effect. */
    public boolean mayHaveBeenSent() {
        return sent;
    }

    /** A {@link WriteFence} has rejected a write. The election logs the loss of leadership, so callers need not. */
    public static final class NotLeader extends TransportException {
        private static final long serialVersionUID = 1L;

        /** @param sent whether an earlier attempt of the write may have reached the server */
        NotLeader(boolean sent) {
            super("no longer the leader", sent, null);
        }
    }
}
