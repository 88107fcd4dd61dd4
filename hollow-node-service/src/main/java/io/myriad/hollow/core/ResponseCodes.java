package io.myriad.hollow.core;

/** The codes in {@link NodeInput}: HTTP status codes, or 0 if there was no response. */
final class ResponseCodes {
    private ResponseCodes() {}

    static boolean isSuccess(int code) {
        return code >= 200 && code < 300;
    }
}
