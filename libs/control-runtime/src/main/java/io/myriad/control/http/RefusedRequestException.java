package io.myriad.control.http;

import java.io.IOException;

/** A server that can be reached has not processed the request, because it has no room for it or is about to close. */
public final class RefusedRequestException extends IOException {
    private static final long serialVersionUID = 1L;

    public RefusedRequestException(String message) {
        super(message);
    }
}
