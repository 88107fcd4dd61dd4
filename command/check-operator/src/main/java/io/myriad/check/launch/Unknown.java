package io.myriad.check.launch;

import java.util.Locale;
import java.util.Optional;

/**
 * What keeps a check from passing, although it is no certain bug.
 *
 * @param name the host, resource, object or fault that it is about; empty if there is none
 * @param excerpt the part of a run that shows it
 */
public record Unknown(Kind kind, String name, String message, Excerpt excerpt) {
    public enum Kind {
        /** The operator has tried to reach a server. */
        SERVERS,
        /** A request was denied. */
        FORBIDDEN,
        /** A sample or pod has not become ready. */
        UNREADY,
        /** The operator has logged errors, and nothing shows that it has done its work. */
        ERRORS,
        /** A step has reached a limit. */
        UNSETTLED,
        /** A suspicion has not been confirmed by a second run. */
        UNREPEATED,
        /** A fault or scenario has not been tried, or has not taken effect. */
        UNTRIED,
        /** The check has no result that an assumption could accept. */
        NO_RESULT;

        public Unknown of(String message) {
            return about("", message);
        }

        public Unknown about(String name, String message) {
            return new Unknown(this, name, message, Excerpt.NONE);
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns this unknown with a phrase before its message, such as "in the large cluster". */
    public Unknown in(String context) {
        return new Unknown(kind, name, context + ": " + message, excerpt);
    }

    public Unknown with(Excerpt newExcerpt) {
        return new Unknown(kind, name, message, newExcerpt);
    }

    /** Returns the narrowest value of {@code --assume} that accepts it. */
    public Optional<String> assumption() {
        return kind == Kind.NO_RESULT
                ? Optional.empty()
                : Optional.of(kind.text() + (name.isEmpty() ? "" : "=" + name));
    }
}
