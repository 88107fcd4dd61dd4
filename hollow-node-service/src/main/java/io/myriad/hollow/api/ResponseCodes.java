package io.myriad.hollow.api;

/** The codes in {@link NodeInput}: HTTP status codes, or 0 if there was no response. */
public final class ResponseCodes {
    private ResponseCodes() {}

    public static boolean isSuccess(int code) {
        return code >= 200 && code < 300;
    }
}
