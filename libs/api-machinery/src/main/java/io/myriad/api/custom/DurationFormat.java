package io.myriad.api.custom;

import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

import io.myriad.api.value.GoDuration;

/**
 * The OpenAPI format {@code duration}: Go durations, and Scala-style ones such as {@code 1d}, {@code 2 weeks} or
 * {@code 1 hour 5 minutes}.
 */
public final class DurationFormat {
    private static final Pattern PART = Pattern.compile("([0-9]+)\\s*([A-Za-zµ]+)");
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1000 * MILLISECOND;
    private static final Map<String, Long> UNITS = Map.ofEntries(Map.entry("ns", 1L), Map.entry("us", 1000L),
            Map.entry("µs", 1000L), Map.entry("ms", MILLISECOND), Map.entry("s", SECOND), Map.entry("m", 60 * SECOND),
            Map.entry("h", 3600 * SECOND), Map.entry("hr", 3600 * SECOND), Map.entry("d", 86_400 * SECOND),
            Map.entry("w", 604_800 * SECOND), Map.entry("wk", 604_800 * SECOND));
    /**
     * Unit prefixes and their nanoseconds. Any word with the prefix is the unit, such as {@code secs} or
     * {@code seconds}.
     */
    private static final Map<String, Long> STEMS = Map.of("nano", 1L, "micro", 1000L, "milli", MILLISECOND, "sec",
            SECOND, "min", 60 * SECOND, "hour", 3600 * SECOND, "day", 86_400 * SECOND, "week", 604_800 * SECOND);

    private DurationFormat() {}

    /** Parses a duration to nanoseconds; returns empty if it is invalid. */
    public static OptionalLong parse(String text) {
        try {
            return OptionalLong.of(GoDuration.parse(text));
        } catch (IllegalArgumentException e) {
            return parts(text);
        }
    }

    /** Sums all number-unit pairs in the text, ignoring anything between them. */
    private static OptionalLong parts(String text) {
        Matcher parts = PART.matcher(text);
        long sum = 0;
        boolean found = false;
        while (parts.find()) {
            long unit = unit(parts.group(2).toLowerCase(Locale.ROOT));
            try {
                sum += Long.parseLong(parts.group(1)) * unit;
            } catch (NumberFormatException e) {
                return OptionalLong.empty();
            }
            found |= unit != 0;
        }
        return found ? OptionalLong.of(sum) : OptionalLong.empty();
    }

    private static long unit(String name) {
        Long unit = UNITS.get(name);
        return unit != null
                ? unit
                : STEMS.entrySet().stream().filter(stem -> name.startsWith(stem.getKey())).findFirst()
                        .map(Map.Entry::getValue).orElse(0L);
    }
}
