package io.myriad.control.client;

/**
 * An HTTP response with any status code.
 *
 * @param status the HTTP status code
 * @param contentType the media type with its parameters, or empty
 * @param retryAfterSeconds the value of the Retry-After header, or -1
 * @param location the target of a redirect, or empty
 */
@SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
record RawResponse(int status, String contentType, long retryAfterSeconds, String location, byte[] body) {
    /** Whether the server rejected the request because of load. */
    boolean overloaded() {
        return status == 429 || status >= 500 && retryAfterSeconds >= 0;
    }
}
