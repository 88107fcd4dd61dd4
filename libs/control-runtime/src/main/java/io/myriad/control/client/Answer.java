package io.myriad.control.client;

/**
 * What a server answered, whatever the status.
 *
 * @param status the HTTP status code
 * @param contentType the media type with its parameters, or empty
 * @param retryAfterSeconds when it wants to be asked again, or -1
 * @param body the bytes
 */
@SuppressWarnings("ArrayRecordComponent") // a body is handed over, never compared
record Answer(int status, String contentType, long retryAfterSeconds, byte[] body) {
    /** Whether the server rejected the request because of load. */
    boolean overloaded() {
        return status == 429 || status >= 500 && retryAfterSeconds >= 0;
    }
}
