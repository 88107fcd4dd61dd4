package io.myriad.flags;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.GoDuration;

/**
 * The values of a command line, and the table's defaults where none was given. Names are as users write them, {@code --data-dir}. What is no value of the wanted kind ends in
 * {@link InvalidFlagException}.
 */
public final class Flags {
    /** What is expected where the address of a server belongs. */
    public static final String URL = "http://HOST:PORT or https://HOST:PORT";

    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    private final Map<String, Flag> table;
    private final Map<String, List<String>> given;
    private final Set<String> read = new HashSet<>();

    Flags(Map<String, Flag> table, Map<String, List<String>> given) {
        this.table = table;
        this.given = given;
    }

    private Flag flag(String name) {
        Flag flag = table.get(name.substring(2));
        if (flag == null || !flag.isUsed()) {
            throw new IllegalStateException(name + " is not in the table, or not called used there");
        }
        read.add(flag.name());
        return flag;
    }

    /** The flags that nobody has asked for. */
    public Set<String> unread() {
        Set<String> unread = new TreeSet<>();
        table.values().stream().filter(flag -> flag.isUsed() && !read.contains(flag.name()))
                .forEach(flag -> unread.add("--" + flag.name()));
        return unread;
    }

    /** The values of all flags by name, written as Go's programs write them. */
    public Map<String, String> shown() {
        Map<String, String> shown = new TreeMap<>();
        for (Flag flag : table.values()) {
            if (flag.target().equals(flag.name()) && !flag.section().equals(FlagTable.FORMER)) {
                shown.put(flag.name(), flag.shown(given.getOrDefault(flag.name(), List.of(flag.byDefault()))));
            }
        }
        return shown;
    }

    /** Whether it was given at all. */
    public boolean isGiven(String name) {
        return given.containsKey(flag(name).name());
    }

    /** A text; empty if there is neither a value nor a default. */
    public String text(String name) {
        Flag flag = flag(name);
        List<String> values = given.get(flag.name());
        return values == null ? flag.byDefault() : values.getLast();
    }

    /** Several texts, separated by commas. */
    public List<String> list(String name) {
        return all(name).stream().flatMap(value -> Arrays.stream(value.split(","))).map(String::strip)
                .filter(part -> !part.isEmpty()).toList();
    }

    /** Several texts, each given by itself. */
    public List<String> all(String name) {
        Flag flag = flag(name);
        String defaultValue = Flag.withoutBrackets(flag.byDefault());
        return given.getOrDefault(flag.name(), defaultValue.isEmpty() ? List.of() : List.of(defaultValue));
    }

    /** Texts by their keys, {@code KEY=VALUE,KEY=VALUE}. */
    public Map<String, String> pairs(String name) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : list(name)) {
            int equals = pair.indexOf('=');
            if (equals < 0) {
                throw InvalidFlagException.expecting(name, pair, "KEY=VALUE");
            }
            pairs.put(pair.substring(0, equals), pair.substring(equals + 1));
        }
        return Map.copyOf(pairs);
    }

    /** A file or directory; null if none is named. */
    public @Nullable Path file(String name) {
        String value = text(name);
        return value.isEmpty() ? null : Path.of(value);
    }

    /** What Go takes for true and false; null: neither. */
    public static @Nullable Boolean truth(String text) {
        return TRUE.contains(text) ? Boolean.TRUE : FALSE.contains(text) ? Boolean.FALSE : null;
    }

    /** Whether a switch is on. */
    public boolean isOn(String name) {
        return flag(name).truth(text(name));
    }

    /** A whole number within bounds. */
    public int integer(String name, int min, int max) {
        return (int) number(name, min, max);
    }

    /** A port, which may be 0. */
    public int port(String name) {
        return integer(name, 0, 65_535);
    }

    /** A whole number within bounds; one that is left empty is the default. */
    public long number(String name, long min, long max) {
        String value = text(name).isEmpty() ? flag(name).byDefault() : text(name);
        try {
            long number = Long.parseLong(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Said below.
        }
        throw InvalidFlagException.expecting(name, value, "a number from " + min + " to " + max);
    }

    /** A number that is not negative. */
    public double decimal(String name) {
        try {
            double number = Double.parseDouble(text(name));
            if (number >= 0 && Double.isFinite(number)) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Said below.
        }
        throw InvalidFlagException.expecting(name, text(name), "a number that is not negative");
    }

    /** A duration that is not negative. */
    public Duration duration(String name) {
        return duration(name, text(name));
    }

    /** The same of a value that is a part of a flag's. */
    public static Duration duration(String name, String value) {
        try {
            long nanos = GoDuration.parse(value);
            if (nanos >= 0) {
                return Duration.ofNanos(nanos);
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw InvalidFlagException.expecting(name, value, "a duration like 10m or 1.5s");
    }

    /** A duration in whole milliseconds. */
    public long millis(String name, long min) {
        long millis = duration(name).toMillis();
        if (millis < min) {
            throw InvalidFlagException.expecting(name, text(name), "at least " + min + "ms");
        }
        return millis;
    }

    /** One of several words. */
    public String choice(String name, String... words) {
        return oneOf(name, text(name), words);
    }

    /** The same of a value that is a part of a flag's. */
    public static String oneOf(String name, String value, String... words) {
        for (String word : words) {
            if (word.equalsIgnoreCase(value)) {
                return word;
            }
        }
        int last = words.length - 1;
        throw InvalidFlagException.expecting(name, value,
                last == 0 ? words[0] : String.join(", ", List.of(words).subList(0, last)) + " or " + words[last]);
    }

    /** Addresses of servers, separated by commas; none if it is empty. */
    public List<URI> urls(String name) {
        List<URI> urls = new ArrayList<>();
        for (String each : text(name).isEmpty() ? new String[0] : text(name).split(",")) {
            urls.add(url(name, each.strip()));
        }
        return List.copyOf(urls);
    }

    /** The address of a server. */
    public static URI url(String name, String value) {
        try {
            URI url = new URI(value);
            if (url.getHost() != null && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Said below.
        }
        throw InvalidFlagException.expecting(name, value, URL);
    }

    /** Refuses one of two flags without the other, as a certificate without its key. */
    public void requireBoth(String one, String other) {
        if (text(one).isEmpty() != text(other).isEmpty()) {
            throw new InvalidFlagException(one + " and " + other + " must be given together");
        }
    }
}
