package io.myriad.hollow.server;

/** Rejects a request. The client receives the message as plain text, worded as by a kubelet. */
final class RequestRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final int code;

    /** @param code the HTTP status code */
    RequestRejectedException(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
