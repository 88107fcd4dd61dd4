package io.myriad.api.apply;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * The steps of {@code fieldsV1} that were read or written last, and their texts. A few of them, such as
 * <code>k:{"type":"Ready"}</code>, are in the managed fields of most objects, and JSON in them takes long to parse.
 *
 * <p>A step has one place, where the next one with the same hash replaces it. Safe for threads without locks: entries are
 * immutable, and one that is lost is made again.
 */
final class RecentSteps {
    private static final int PLACES = 1 << 10;
    private static final int MAX_TEXT_LENGTH = 256;

    private record Known(PathElement step, String text) {}

    private final @Nullable Known[] byText = new Known[PLACES];
    private final @Nullable Known[] byStep = new Known[PLACES];

    /** The step of a text. */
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

    /** The text of a step. */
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
