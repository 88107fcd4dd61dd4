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
final class RecentSteps {
    private static final int PLACES = 1 << 10;
    private static final int MAX_TEXT_LENGTH = 256;

    private record Known(PathElement step, String text) {}

    private final @Nullable Known[] byText = new Known[PLACES];
    private final @Nullable Known[] byStep = new Known[PLACES];

    /** Returns the cached path element for a serialized key, parsing it on a miss. */
    PathElement step(String text, Function<String, PathElement> parser) {
        int place = place(text.hashCode());
        Known known = byText[place];
        if (known != null && known.text.equals(text)) {
            return known.step;
        }
        PathElement step = parser.apply(text);
        if (text.length() <= MAX_TEXT_LENGTH) {
            byText[place] = new Known(step, text);
        }
        return step;
    }

    /** Returns the cached serialized form of a path element, computing it on a miss. */
    String text(PathElement step, Function<PathElement, String> writer) {
        int place = place(step.hashCode());
        Known known = byStep[place];
        if (known != null && known.step.equals(step)) {
            return known.text;
        }
        String text = writer.apply(step);
        if (text.length() <= MAX_TEXT_LENGTH) {
            byStep[place] = new Known(step, text);
        }
        return text;
    }

    private static int place(int hash) {
        return (hash ^ hash >>> 16) & PLACES - 1;
    }
}
