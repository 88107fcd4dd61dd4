package io.myriad.hollow.preflight;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** The file of a {@code fileKeyRef}: comments, and assignments of the form {@code NAME='value'}. */
final class EnvFile {
    /** A blank after the equals sign assigns an empty value, as in a shell. */
    private static final Pattern ENTRY = Pattern.compile(
            "\\G[ \\t]*+(?:#[^\\n]*+|([^=\\n]++)(?<![ \\t])=(?:[ \\t][^\\n]*+|'([^']*+)'[ \\t]*+(?:#[^\\n]*+)?))?\\r?\\n");

    private EnvFile() {}

    /** Returns the first value of a key: empty if there is none, and null if an invalid line comes before it. */
    static @Nullable String value(String text, String key) {
        Matcher entry = ENTRY.matcher(text + "\n");
        int end = 0;
        while (entry.find()) {
            if (key.equals(entry.group(1))) {
                return Objects.requireNonNullElse(entry.group(2), "");
            }
            end = entry.end();
        }
        return end > text.length() ? "" : null;
    }
}
