package io.myriad.api.codec;

import java.util.BitSet;

import org.jspecify.annotations.Nullable;

/**
 * Finds the syntax error in invalid JSON, with the messages of Go's {@code encoding/json}. Only used after another
 * reader has rejected the text.
 */
public final class JsonSyntax {
    private static final int END = -1;

    private final byte[] json;
    /** One bit per open container, outermost first; set for objects. */
    private final BitSet objects = new BitSet();
    private int depth;
    private int at;

    private JsonSyntax(byte[] json) {
        this.json = json;
    }

    /** Returns the first syntax error, or null if the text is well-formed. */
    public static @Nullable String error(byte[] json) {
        try {
            new JsonSyntax(json).readText();
            return null;
        } catch (MalformedException e) {
            return e.getMessage();
        }
    }

    private void readText() {
        int first = afterSpace();
        do {
            first = readValue(first);
        } while (first != END);
    }

    /**
     * Reads a scalar or opens a container, and reads the delimiters after it; returns the first character of the next
     * value.
     */
    private int readValue(int first) {
        int next;
        if (first == '{' || first == '[') {
            if (depth == CodecLimits.MAX_DEPTH) {
                throw unexpected(first, "exceeded max depth");
            }
            boolean object = first == '{';
            objects.set(depth++, object);
            next = afterSpace();
            if (next != closer(object)) {
                return object ? readKey(next) : next;
            }
            depth--;
        } else {
            readScalar(first);
        }
        return readAfterValue();
    }

    private int readAfterValue() {
        while (depth > 0) {
            boolean object = objects.get(depth - 1);
            int next = afterSpace();
            if (next == ',') {
                return object ? readKey(afterSpace()) : afterSpace();
            }
            if (next != closer(object)) {
                throw unexpected(next, object ? "after object key:value pair" : "after array element");
            }
            depth--;
        }
        while (at < json.length) {
            int next = take();
            if (!isSpace(next)) {
                throw unexpected(next, "after top-level value");
            }
        }
        return END;
    }

    private int readKey(int first) {
        if (first != '"') {
            throw unexpected(first, "looking for beginning of object key string");
        }
        readString();
        int colon = afterSpace();
        if (colon != ':') {
            throw unexpected(colon, "after object key");
        }
        return afterSpace();
    }

    private void readScalar(int first) {
        switch (first) {
            case '"' -> readString();
            case 't' -> readLiteral("true");
            case 'f' -> readLiteral("false");
            case 'n' -> readLiteral("null");
            case '-' -> {
                int digit = take();
                if (!isDigit(digit)) {
                    throw unexpected(digit, "in numeric literal");
                }
                readNumber(digit);
            }
            default -> {
                if (!isDigit(first)) {
                    throw unexpected(first, "looking for beginning of value");
                }
                readNumber(first);
            }
        }
    }

    private void readLiteral(String literal) {
        for (int i = 1; i < literal.length(); i++) {
            int next = take();
            if (next != literal.charAt(i)) {
                throw unexpected(next, "in literal " + literal + " (expecting '" + literal.charAt(i) + "')");
            }
        }
    }

    private void readNumber(int first) {
        if (first != '0') {
            skipDigits();
        }
        if (peek() == '.') {
            take();
            requireDigit("after decimal point in numeric literal");
        }
        if (peek() == 'e' || peek() == 'E') {
            take();
            if (peek() == '+' || peek() == '-') {
                take();
            }
            requireDigit("in exponent of numeric literal");
        }
    }

    private void requireDigit(String where) {
        int digit = take();
        if (!isDigit(digit)) {
            throw unexpected(digit, where);
        }
        skipDigits();
    }

    private void skipDigits() {
        while (isDigit(peek())) {
            take();
        }
    }

    private void readString() {
        for (int next = take(); next != '"'; next = take()) {
            if (next < ' ') {
                throw unexpected(next, "in string literal");
            }
            if (next == '\\') {
                readEscape(take());
            }
        }
    }

    private void readEscape(int code) {
        if (code == 'u') {
            for (int i = 0; i < 4; i++) {
                int digit = take();
                if (Character.digit(digit, 16) < 0) {
                    throw unexpected(digit, "in \\u hexadecimal character escape");
                }
            }
        } else if ("\"\\/bfnrt".indexOf(code) < 0) {
            throw unexpected(code, "in string escape code");
        }
    }

    private int afterSpace() {
        int next = take();
        while (isSpace(next)) {
            next = take();
        }
        return next;
    }

    private int peek() {
        return at < json.length ? json[at] & 0xff : ' ';
    }

    /**
     * Consumes the next character. Like Go, it reads one space after the end of the input, so truncated literals and
     * numbers fail on that space, and everything else with "unexpected end".
     */
    private int take() {
        if (at > json.length) {
            throw new MalformedException("unexpected end of JSON input");
        }
        int next = peek();
        at++;
        return next;
    }

    private static int closer(boolean object) {
        return object ? '}' : ']';
    }

    private static boolean isSpace(int character) {
        return character == ' ' || character == '\t' || character == '\r' || character == '\n';
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    private static MalformedException unexpected(int character, String where) {
        String quoted = switch (character) {
            case '\'' -> "\\'";
            case '"' -> "\"";
            default -> {
                String text = GoText.quote(Character.toString(character));
                yield text.substring(1, text.length() - 1);
            }
        };
        return new MalformedException("invalid character '" + quoted + "' " + where);
    }
}
