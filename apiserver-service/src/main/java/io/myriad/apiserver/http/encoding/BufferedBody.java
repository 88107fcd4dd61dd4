package io.myriad.apiserver.http.encoding;

import java.util.function.UnaryOperator;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.output.PrettyJson;
import io.myriad.api.codec.output.YamlText;
import io.myriad.apiserver.http.call.HttpCall;

/** Responses with a buffered body: applies pretty-printing, YAML and compression as negotiated. */
public final class BufferedBody {
    private static final int MAX_CONSTANTS = 1_000;
    /** The compressed forms of constant bodies, for as long as their arrays are in use. */
    private static final Cache<byte[], byte[]> COMPRESSED = Caches.withWeakKeys(MAX_CONSTANTS);

    private BufferedBody() {}

    /**
     * Responds with a body given as compact JSON or protobuf. It is indented or converted to YAML as {@code format}
     * requires.
     */
    public static void respond(HttpCall call, int code, byte[] body, OutputFormat format) {
        byte[] formed = switch (format.encoding()) {
            case JSON -> format.pretty() ? PrettyJson.indent(body) : body;
            case YAML -> YamlText.write(JsonReader.read(body, null).object());
            case PROTOBUF -> body;
        };
        call.responseHeaders().set("Content-Type", format.encoding().mediaType());
        send(call, code, formed);
    }

    /** Responds with the body unchanged, compressed if it is large and the client accepts gzip. */
    public static void send(HttpCall call, int code, byte[] body) {
        send(call, code, body, Gzip::compress);
    }

    /** Like {@link #send}, for an array that many responses share. It is compressed only once. */
    public static void sendConstant(HttpCall call, byte[] body) {
        send(call, 200, body, _ -> {
            byte[] compressed = COMPRESSED.getIfPresent(body);
            if (compressed == null) {
                compressed = Gzip.compress(body);
                COMPRESSED.put(body, compressed);
            }
            return compressed;
        });
    }

    private static void send(HttpCall call, int code, byte[] body, UnaryOperator<byte[]> gzip) {
        call.memory().expect(body.length);
        if (body.length > Gzip.THRESHOLD_BYTES && Gzip.accepted(call)) {
            call.responseHeaders().set("Content-Encoding", "gzip").add("Vary", "Accept-Encoding");
            call.respond(code, gzip.apply(body));
        } else {
            call.respond(code, body);
        }
    }
}
