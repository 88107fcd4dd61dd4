package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import io.netty.util.AsciiString;

/** Converts between text and header values. Kubernetes sends UTF-8, and Netty has one character for each byte. */
public final class HeaderValues {
    private HeaderValues() {}

    /** Decodes a received header value as UTF-8. */
    public static String decode(String value) {
        return new String(bytes(value), StandardCharsets.UTF_8);
    }

    /** Returns the bytes that were received. In-process clients pass text, which is encoded here. */
    static byte[] bytes(String value) {
        boolean text = value.chars().anyMatch(c -> c > 0xff);
        return value.getBytes(text ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    }

    /**
     * Encodes text as a header value.
     *
     * @throws IOException if the text would not survive transmission: control characters, or leading or trailing spaces
     */
    public static AsciiString encode(String header, String text) throws IOException {
        if (text.chars().anyMatch(c -> c < ' ' || c == 0x7f) || text.startsWith(" ") || text.endsWith(" ")) {
            throw new IOException("invalid header field value for \"" + header + "\"");
        }
        return new AsciiString(text.getBytes(StandardCharsets.UTF_8), false);
    }

    /** Percent-encodes a key of a user's {@code extra} for use in a header name. */
    public static String escapeKey(String key) {
        return RequestTarget.escape(key);
    }
}
