package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds values in JSON bytes without allocating. It assumes JSON written by an encoder: it never reads outside the
 * array, but does not validate the text. Not thread-safe.
 */
public final class JsonScanner {
    /** The only bit in which square brackets differ from braces. */
    private static final int BRACE_BIT = 0x20;

    private final byte[] data;
    private final int limit;
    private int at;

    JsonScanner(byte[] data, int offset, int length) {
        this.data = data;
        this.at = offset;
        this.limit = offset + length;
    }

    /** Visits the members of an object. */
    interface Member {
        /**
         * Visits one member. The scanner then continues after its value.
         *
         * @return whether to visit more members
         */
        boolean visit(int keyOffset, int keyLength, int valueOffset, int valueLength);
    }

    /** Visits the members of the object at the current position. Does nothing if the value is not an object. */
    void members(Member visitor) {
        skipSpace();
        if (peek() != '{') {
            return;
        }
        at++;
        skipSpace();
        while (peek() != '}') {
            skipSpace();
            int key = at;
            skipString();
            int keyEnd = at;
            skipSpace();
            expect(':');
            skipSpace();
            int value = at;
            skipValue();
            if (!visitor.visit(key + 1, keyEnd - key - 2, value, at - value)) {
                return;
            }
            skipSpace();
            if (peek() == ',') {
                at++;
            } else if (peek() != '}') {
                throw new MalformedException("invalid JSON at offset " + at);
            }
        }
    }

    /** Visits the elements of an array. */
    interface Element {
        void visit(int offset, int length);
    }

    /** Visits the elements of the array at the current position. Does nothing if the value is not an array. */
    void elements(Element visitor) {
        skipSpace();
        if (peek() != '[') {
            return;
        }
        at++;
        skipSpace();
        while (peek() != ']') {
            skipSpace();
            int value = at;
            skipValue();
            visitor.visit(value, at - value);
            skipSpace();
            if (peek() == ',') {
                at++;
            } else if (peek() != ']') {
                throw new MalformedException("invalid JSON at offset " + at);
            }
        }
    }

    /**
     * Returns the location of a member's value, with the offset in the high and the length in the low 32 bits; -1 if
     * the member is absent.
     */
    public static long find(byte[] data, int offset, int length, byte[] name) {
        long[] found = {-1};
        new JsonScanner(data, offset, length).members((key, keyLength, value, valueLength) -> {
            if (keyLength == name.length && Arrays.equals(data, key, key + keyLength, name, 0, keyLength)) {
                found[0] = (long) value << 32 | valueLength;
                return false;
            }
            return true;
        });
        return found[0];
    }

    /** Returns the content of a JSON string, or null if the value is not a string. */
    static @Nullable String text(byte[] data, int offset, int length) {
        if (length < 2 || data[offset] != '"') {
            return null;
        }
        return unescape(data, offset + 1, length - 2);
    }

    /** Unescapes the content of a JSON string, without its quotes. */
    static String unescape(byte[] data, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (data[i] == '\\') {
                try {
                    return JsonMapper.shared().readValue(data, offset - 1, length + 2, String.class);
                } catch (JacksonException e) {
                    throw new MalformedException("invalid JSON text: " + e.getOriginalMessage());
                }
            }
        }
        return new String(data, offset, length, StandardCharsets.UTF_8);
    }

    private void skipValue() {
        switch (peek()) {
            case '{', '[' -> skipContainer();
            case '"' -> skipString();
            case '}', ']', ',', ':' -> throw new MalformedException("invalid JSON at offset " + at);
            default -> skipLiteral();
        }
    }

    private void skipContainer() {
        int depth = 0;
        do {
            int next = peek();
            if (next == '"') {
                skipString();
            } else {
                int brace = next | BRACE_BIT;
                depth += brace == '{' ? 1 : brace == '}' ? -1 : 0;
                at++;
            }
        } while (depth > 0);
    }

    private void skipLiteral() {
        int from = at;
        while (at < limit && ",:]}{[\" \t\r\n".indexOf(data[at]) < 0) {
            at++;
        }
        if (at == from) {
            throw MalformedException.truncated();
        }
    }

    private void skipString() {
        expect('"');
        for (at = JsonText.skipPlain(data, at, limit); at < limit; at = JsonText.skipPlain(data, at, limit)) {
            byte b = data[at++];
            if (b == '"') {
                return;
            }
            if (b == '\\') {
                at++;
            }
        }
        throw MalformedException.truncated();
    }

    private void skipSpace() {
        while (at < limit && (data[at] == ' ' || data[at] == '\n' || data[at] == '\r' || data[at] == '\t')) {
            at++;
        }
    }

    private int peek() {
        if (at >= limit) {
            throw MalformedException.truncated();
        }
        return data[at];
    }

    private void expect(char c) {
        if (peek() != c) {
            throw new MalformedException("invalid JSON at offset " + at);
        }
        at++;
    }
}
