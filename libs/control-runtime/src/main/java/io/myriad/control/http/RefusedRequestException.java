package io.myriad.control.http;

import java.io.IOException;

/**
 * Thrown if a reachable server did not process the request, because it is at its stream limit or is closing the
 * connection.
 */
public final class RefusedRequestException extends IOException {
    private static final long serialVersionUID = 1L;

    public RefusedRequestException(String message) {
        super(message);
    }
}
