package io.myriad.apiserver.authentication.oidc;

/** A token is rejected. The message is for the log, and is never sent to the client. */
final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidTokenException(String reason) {
        super(reason, null, false, false);
    }

    static void require(boolean condition, String reason) throws InvalidTokenException {
        if (!condition) {
            throw new InvalidTokenException(reason);
        }
    }
}
