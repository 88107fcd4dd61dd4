package io.myriad.api.codec;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes the text of {@code fieldsV1} as encoders write it: objects that contain only objects, without white space,
 * with names in ASCII and no escapes but those of quotes. Such a text is valid JSON, and {@link JsonWriter} would
 * write it in the same way, so it needs no tree. It is often half of an API object.
 */
public final class FieldsText {

    private static final int MAX_DEPTH = 64;
    /** A tree is cheaper for shorter texts. */
    private static final int MIN_LAZY_BYTES = 32;
    private static final int UNUSUAL = -1;

    private final byte[] data;
    private final int limit;
    private final boolean sorted;

    private FieldsText(byte[] data, int limit, boolean sorted) {
        this.data = data;
        this.limit = limit;
        this.sorted = sorted;
    }

    /** Whether a range consists of one such text. */
    public static boolean matches(byte[] data, int offset, int length) {
        return new FieldsText(data, offset + length, false).object(offset, 0) == offset + length;
    }

    /**
    * Returns a copy of the text that begins at an offset; null if there is none, or if it is short. The names in each object
    * must ascend, which excludes duplicates.
    */
    static @Nullable EncodedJson copy(byte[] data, int offset, int limit) {
        int end = new FieldsText(data, limit, true).object(offset, 0);
        return end - offset < MIN_LAZY_BYTES
                ? null
                : new EncodedJson(Arrays.copyOfRange(data, offset, end), 0, end - offset);
    }

    /** Returns the end of the object at an offset, or {@link #UNUSUAL}. */
    private int object(int offset, int depth) {
        if (depth == MAX_DEPTH || !has(offset, '{')) {
            return UNUSUAL;
        }
        int at = offset + 1;
        int previous = UNUSUAL;
        while (previous != UNUSUAL || !has(at, '}')) {
            int colon = name(at);
            if (!has(colon, ':') || (sorted && previous != UNUSUAL && !precedes(previous, at))) {
                return UNUSUAL;
            }
            previous = at;
            at = object(colon + 1, depth + 1);
            if (!has(at, ',')) {
                break;
            }
            at++;
        }
        return has(at, '}') ? at + 1 : UNUSUAL;
    }

    private boolean has(int at, char expected) {
        return at >= 0 && at < limit && data[at] == expected;
    }

    /** Returns the end of the quoted name at an offset, or {@link #UNUSUAL}. */
    private int name(int offset) {
        if (!has(offset, '"')) {
            return UNUSUAL;
        }
        int at = JsonText.skipPlain(data, offset + 1, limit);
        while (has(at, '\\') && has(at + 1, '"')) {
            at = JsonText.skipPlain(data, at + 2, limit);
        }
        return has(at, '"') ? at + 1 : UNUSUAL;
    }

    /** Whether the first of two valid names sorts before the second. */
    private boolean precedes(int first, int second) {
        for (int i = 1;; i++) {
            int left = character(first + i);
            int right = character(second + i);
            if (left != right || left < 0) {
                return left < right;
            }
            i += left == '"' ? 1 : 0;
        }
    }

    /** Returns the unescaped character at an offset in a name; -1 at its end. */
    private int character(int at) {
        return switch (data[at]) {
            case '"' -> -1;
            case '\\' -> '"';
            default -> data[at];
        };
    }
}
