package io.myriad.apiserver.http.call;

import java.nio.charset.StandardCharsets;

/** Plain text responses. */
public final class PlainText {
    private PlainText() {}

    /** @param noSniff whether to send {@code X-Content-Type-Options: nosniff} */
    public static void respond(HttpCall call, int code, String text, boolean noSniff) {
        call.responseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        if (noSniff) {
            call.responseHeaders().set("X-Content-Type-Options", "nosniff");
        }
        call.respond(code, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void notFound(HttpCall call) {
        respond(call, 404, "404 page not found\n", true);
    }
}
