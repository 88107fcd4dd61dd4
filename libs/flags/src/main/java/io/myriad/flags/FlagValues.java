package io.myriad.flags;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.GoDuration;

/**
 * Parses and validates the values of flags. The parameter {@code flag} is the name as users write it, such as
 * {@code --data-dir}; an invalid value throws an {@link InvalidFlagException} that names it.
 */
public final class FlagValues {
    /** The expected form of a server URL, for error messages. */
    public static final String URL = "http://HOST:PORT or https://HOST:PORT";

    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");
    private static final int MAX_PORT = 65_535;

    private FlagValues() {}

    /** Parses a boolean as Go does; returns null if the text is neither true nor false. */
    public static @Nullable Boolean parseBoolean(String text) {
        return TRUE.contains(text) ? Boolean.TRUE : FALSE.contains(text) ? Boolean.FALSE : null;
    }

    /** Parses a decimal integer. */
    public static long parseLong(String flag, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw InvalidFlagException.expecting(flag, value, "a whole number");
        }
    }

    /** Parses a finite number that is not negative. */
    static double parseDouble(String flag, String value) {
        String expected = "a number that is not negative";
        double number;
        try {
            number = Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw InvalidFlagException.expecting(flag, value, expected);
        }
        if (number < 0 || !Double.isFinite(number)) {
            throw InvalidFlagException.expecting(flag, value, expected);
        }
        return number;
    }

    /** Parses a duration in Go's syntax that is not negative. */
    public static Duration parseDuration(String flag, String value) {
        String expected = "a duration like 10m or 1.5s";
        long nanos;
        try {
            nanos = GoDuration.parse(value);
        } catch (IllegalArgumentException e) {
            throw InvalidFlagException.expecting(flag, value, expected);
        }
        if (nanos < 0) {
            throw InvalidFlagException.expecting(flag, value, expected);
        }
        return Duration.ofNanos(nanos);
    }

    /** Parses the HTTP or HTTPS URL of a server. */
    public static URI parseUrl(String flag, String value) {
        URI url;
        try {
            url = new URI(value);
        } catch (URISyntaxException e) {
            throw InvalidFlagException.expecting(flag, value, URL);
        }
        if (url.getHost() == null || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
            throw InvalidFlagException.expecting(flag, value, URL);
        }
        return url;
    }

    /** Parses entries of the form {@code KEY=VALUE}. */
    public static Map<String, String> parsePairs(String flag, List<String> entries) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String entry : entries) {
            int equals = entry.indexOf('=');
            if (equals < 0) {
                throw InvalidFlagException.expecting(flag, entry, "KEY=VALUE");
            }
            pairs.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
        return Map.copyOf(pairs);
    }

    /** Returns the word that equals the value, ignoring case. */
    public static String oneOf(String flag, String value, String... words) {
        for (String word : words) {
            if (word.equalsIgnoreCase(value)) {
                return word;
            }
        }
        int last = words.length - 1;
        throw InvalidFlagException.expecting(flag, value,
                last == 0 ? words[0] : String.join(", ", List.of(words).subList(0, last)) + " or " + words[last]);
    }

    /** Requires a number within inclusive bounds. */
    public static void requireRange(String flag, long value, long min, long max) {
        if (value < min || value > max) {
            throw InvalidFlagException.expecting(flag, Long.toString(value), "a number from " + min + " to " + max);
        }
    }

    /** Requires a number that is not below a minimum. */
    public static void requireAtLeast(String flag, long value, long min) {
        if (value < min) {
            throw InvalidFlagException.expecting(flag, Long.toString(value), "a number of at least " + min);
        }
    }

    /** Requires a port number, or 0. */
    public static void requirePort(String flag, long value) {
        requireRange(flag, value, 0, MAX_PORT);
    }

    /** Requires a duration of at least a millisecond. */
    public static void requirePositive(String flag, Duration value) {
        if (value.toMillis() < 1) {
            throw InvalidFlagException.expecting(flag, GoDuration.format(value.toNanos()), "at least 1ms");
        }
    }

    /** Requires that two flags, such as a certificate and its key, are either both set or both unset. */
    public static void requireBoth(String flag, @Nullable Object value, String other, @Nullable Object otherValue) {
        if ((value == null) != (otherValue == null)) {
            throw new InvalidFlagException(flag + " and " + other + " must be given together");
        }
    }

    /** Requires a condition; the message is the flag's name and the rule. */
    public static void require(boolean condition, String flag, String rule) {
        if (!condition) {
            throw new InvalidFlagException(flag + ": " + rule);
        }
    }
}
