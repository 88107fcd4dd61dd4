package io.myriad.api.apply;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Caches recently parsed and serialized path elements of {@code fieldsV1}. A few, such as
 * <code>k:{"type":"Ready"}</code>, occur in the managed fields of most objects, and parsing their JSON is slow.
 *
 * <p>The cache is direct-mapped: an entry replaces another with the same hash. Thread-safe without locks: entries are
 * immutable, and a lost one is recomputed.
 */
final class PathElementCache {
    private static final int SLOTS = 1 << 10;
    private static final int MAX_TEXT_LENGTH = 256;

    private record Entry(PathElement step, String text) {}

    private final @Nullable Entry[] byText = new Entry[SLOTS];
    private final @Nullable Entry[] byStep = new Entry[SLOTS];

    /** Returns the cached path element for a serialized key, parsing it on a miss. */
    PathElement step(String text, Function<String, PathElement> parser) {
        int slot = slot(text.hashCode());
        Entry known = byText[slot];
        if (known != null && known.text.equals(text)) {
            return known.step;
        }
        PathElement step = parser.apply(text);
        if (text.length() <= MAX_TEXT_LENGTH) {
            byText[slot] = new Entry(step, text);
        }
        return step;
    }

    /** Returns the cached serialized form of a path element, computing it on a miss. */
    String text(PathElement step, Function<PathElement, String> writer) {
        int slot = slot(step.hashCode());
        Entry known = byStep[slot];
        if (known != null && known.step.equals(step)) {
            return known.text;
        }
        String text = writer.apply(step);
        if (text.length() <= MAX_TEXT_LENGTH) {
            byStep[slot] = new Entry(step, text);
        }
        return text;
    }

    private static int slot(int hash) {
        return (hash ^ hash >>> 16) & SLOTS - 1;
    }
}
