package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * Converts the values of byte fields. Long ones are passed to the JDK in parts: it switches to vector instructions after
 * thousands of calls, however long each is.
 */
final class Base64Text {

    private static final int PART_BYTES = 3 << 9;
    private static final int PART_CHARACTERS = 4 << 9;

    private Base64Text() {}

    static void encode(byte[] source, int offset, int length, ByteArraySink out) {
        out.reserve(Math.ceilDiv(length, 3) * 4);
        byte[] text = new byte[Math.min(PART_CHARACTERS, Math.ceilDiv(length, 3) * 4)];
        for (int at = offset; at < offset + length; at += PART_BYTES) {
            byte[] part = Arrays.copyOfRange(source, at, Math.min(at + PART_BYTES, offset + length));
            out.write(text, 0, Base64.getEncoder().encode(part, text));
        }
    }

    static String encode(byte[] source, int offset, int length) {
        ByteArraySink text = new ByteArraySink(Math.ceilDiv(length, 3) * 4);
        encode(source, offset, length, text);
        return new String(text.array(), 0, text.size(), StandardCharsets.ISO_8859_1);
    }

    /** @throws IllegalArgumentException if the text is not base64 */
    static ByteArraySink decode(String text) {
        ByteArraySink out = new ByteArraySink(Math.ceilDiv(text.length(), 4) * 3);
        for (int at = 0; at < text.length(); at += PART_CHARACTERS) {
            if (out.size() != at / 4 * 3) {
                throw new IllegalArgumentException("padding before the end");
            }
            byte[] part = Base64.getDecoder().decode(text.substring(at, Math.min(at + PART_CHARACTERS, text.length())));
            out.write(part, 0, part.length);
        }
        return out;
    }
}
