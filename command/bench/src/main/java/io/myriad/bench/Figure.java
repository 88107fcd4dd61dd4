package io.myriad.bench;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * One result of a load test.
 *
 * @param name the measured quantity
 * @param value the value in the given unit
 * @param level the service level objective that it must meet, if any
 */
public record Figure(String name, double value, Unit unit, @Nullable ServiceLevel level) {
    /** A unit, and whether higher values are better. */
    public enum Unit {
        MILLIS("ms", false),
        SECONDS("s", false),
        PER_SECOND("/s", true),
        /** The size of an object, which is neither better nor worse if it is higher. */
        KILOBYTES("kB", false),
        MEGABYTES("MB", false),
        MEBIBYTES("MiB", false),
        PERCENT("%", false),
        COUNT("", false),
        /** A number that is neither better nor worse if it is higher. */
        OBJECTS("", false),
        FAILURES("", false);

        private final String symbol;
        private final boolean moreIsBetter;

        Unit(String symbol, boolean moreIsBetter) {
            this.symbol = symbol;
            this.moreIsBetter = moreIsBetter;
        }

        String symbol() {
            return symbol;
        }
    }

    public static Figure of(String name, double value, Unit unit) {
        return new Figure(name, value, unit, null);
    }

    /** Whether the result meets its objective. A failure count has none, but must be zero. */
    public boolean isMet() {
        return level == null ? unit != Unit.FAILURES || value == 0 : value <= level.limit();
    }

    /** Returns how many times better this result is than another server's; not finite if that is undefined. */
    double ratio(Figure other) {
        if (unit == Unit.OBJECTS || unit == Unit.KILOBYTES) {
            return Double.NaN;
        }
        return unit.moreIsBetter ? value / other.value : other.value / value;
    }

    /** Formats the value for display. */
    public String text() {
        String format = value >= 10 || value == Math.rint(value) ? "%,.0f" : Math.abs(value) < 1 ? "%.2f" : "%.1f";
        String number = String.format(Locale.ROOT, format, value);
        return unit == Unit.PER_SECOND ? number + unit.symbol : (number + " " + unit.symbol).strip();
    }
}
