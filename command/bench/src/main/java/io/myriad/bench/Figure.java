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
    /** Which of two servers' values is the better one. */
    private enum Better {
        LOWER, HIGHER, NEITHER
    }

    /** A unit, and whether higher values are better. */
    public enum Unit {
        MILLIS("ms", Better.LOWER),
        SECONDS("s", Better.LOWER),
        PER_SECOND("/s", Better.HIGHER),
        /** The size of an object. */
        KILOBYTES("kB", Better.NEITHER),
        MEGABYTES("MB", Better.LOWER),
        MEBIBYTES("MiB", Better.LOWER),
        PERCENT("%", Better.LOWER),
        COUNT("", Better.LOWER),
        OBJECTS("", Better.NEITHER),
        /** The quotient of two results of one server. */
        FACTOR("", Better.NEITHER),
        FAILURES("", Better.LOWER);

        private final String symbol;
        private final Better better;

        Unit(String symbol, Better better) {
            this.symbol = symbol;
            this.better = better;
        }

        String symbol() {
            return symbol;
        }
    }

    public static Figure of(String name, double value, Unit unit) {
        return new Figure(name, value, unit, null);
    }

    /** Returns a quantity that could not be observed. */
    public static Figure unknown(String name) {
        return of(name, Double.NaN, Unit.COUNT);
    }

    /** Whether the quantity was observed. */
    boolean known() {
        return !Double.isNaN(value);
    }

    /** Returns the result of a step that has failed, which lets a load report the figures of its other steps. */
    public static Figure failure(String step, Throwable cause) {
        return of(step + ", failed (" + reason(cause) + ")", 1, Unit.FAILURES);
    }

    /** Returns the message of a failure's root cause. */
    public static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? String.valueOf(failure.getMessage()) : reason(cause);
    }

    /** Whether the result meets its objective. A failure count has none, but must be zero. */
    public boolean isMet() {
        return level == null ? unit != Unit.FAILURES || value == 0 : value <= level.limit();
    }

    /** Returns how many times better this result is than another server's; not finite if that is undefined. */
    double ratio(Figure other) {
        return switch (unit.better) {
            case LOWER -> other.value / value;
            case HIGHER -> value / other.value;
            case NEITHER -> Double.NaN;
        };
    }

    /** Formats the value for display. */
    public String text() {
        if (!known()) {
            return "unknown";
        }
        String fraction = Math.abs(value) < 1 || unit == Unit.FACTOR ? "%.2f" : "%.1f";
        String format = value >= 10 || value == Math.rint(value) ? "%,.0f" : fraction;
        String number = String.format(Locale.ROOT, format, value);
        return unit == Unit.PER_SECOND ? number + unit.symbol : (number + " " + unit.symbol).strip();
    }
}
