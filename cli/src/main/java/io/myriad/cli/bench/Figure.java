package io.myriad.cli.bench;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * One figure of a measurement.
 *
 * @param name what was measured
 * @param value in the unit
 * @param unit the unit
 * @param level the limit that it has to keep, if there is one
 */
record Figure(String name, double value, Unit unit, @Nullable ServiceLevel level) {
    /** Units, and whether more is better. */
    enum Unit {
        MILLIS("ms", false),
        PER_SECOND("/s", true),
        MEGABYTES("MB", false),
        MEBIBYTES("MiB", false),
        PERCENT("%", false),
        COUNT("", false),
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

    static Figure of(String name, double value, Unit unit) {
        return new Figure(name, value, unit, null);
    }

    /** Whether it keeps its limit. Failures have none, and are none the less too many. */
    boolean isMet() {
        return level == null ? unit != Unit.FAILURES || value == 0 : value <= level.limit();
    }

    /** How many times as good as another server's figure it is. */
    double ratio(Figure other) {
        return unit.moreIsBetter ? value / other.value : other.value / value;
    }

    /** The value for people. */
    String text() {
        String format = value >= 10 || value == Math.rint(value) ? "%,.0f" : Math.abs(value) < 1 ? "%.2f" : "%.1f";
        String number = String.format(Locale.ROOT, format, value);
        return unit == Unit.PER_SECOND ? number + unit.symbol : (number + " " + unit.symbol).strip();
    }
}
