package io.myriad.model.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Quantity;

/**
 * A constant quantity, such as {@code 250m}, or a triangle wave: {@code 100m..500m/10m} rises linearly from the first
 * quantity to the second and falls back, once in ten minutes. Waves with the same period are in phase.
 *
 * @param low the quantity at the start of each period
 * @param high the quantity in the middle of each period
 */
public record QuantityWave(Quantity low, Quantity high, long periodMillis) {
    private static final String TO = "..";

    /** Returns a constant quantity. */
    static QuantityWave of(Quantity constant) {
        return new QuantityWave(constant, constant, 1);
    }

    /**
     * Parses a constant quantity or a wave.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static QuantityWave parse(String text) {
        int to = text.indexOf(TO);
        if (to < 0) {
            return of(Quantity.parse(text));
        }
        int slash = text.indexOf('/', to);
        long millis = slash < 0 ? 0 : Duration.ofNanos(GoDuration.parse(text.substring(slash + 1))).toMillis();
        if (millis <= 0) {
            throw new IllegalArgumentException("a wave needs a period, as in 100m..500m/10m");
        }
        return new QuantityWave(Quantity.parse(text.substring(0, to)),
                Quantity.parse(text.substring(to + TO.length(), slash)), millis);
    }

    /** Returns the quantity at a point in time. */
    public Quantity at(Instant time) {
        if (low.equals(high)) {
            return low;
        }
        double passed = Math.floorMod(time.toEpochMilli(), periodMillis) / (double) periodMillis;
        double part = 1 - Math.abs(1 - 2 * passed);
        if (low.format() == Quantity.Format.BINARY_SI || high.format() == Quantity.Format.BINARY_SI) {
            return Quantity.of(between(low.value(), high.value(), part), Quantity.Format.BINARY_SI);
        }
        return Quantity.ofMilli(between(low.milliValue(), high.milliValue(), part), high.format());
    }

    /**
     * Returns the first time from the given one at which the quantity exceeds a limit, in epoch milliseconds, or
     * {@link Long#MAX_VALUE} if it never does.
     */
    public long firstAbove(double limit, long fromMillis) {
        if (at(Instant.ofEpochMilli(fromMillis)).value() > limit) {
            return fromMillis;
        }
        double start = low.value();
        double middle = high.value();
        if (Math.max(start, middle) <= limit) {
            return Long.MAX_VALUE;
        }
        long crossing = (long) ((limit - start) / (middle - start) * periodMillis / 2);
        long rising = start < middle ? crossing : periodMillis - crossing;
        return fromMillis + Math.floorMod(rising - fromMillis, periodMillis);
    }

    /** Returns the integral between two times, in the quantity's unit times seconds. */
    public double sum(Instant from, Instant to) {
        return integrate(from, to, millis -> millis * value(millis / 2));
    }

    /** Returns for how many seconds between two times the quantity exceeds a bound. */
    double secondsAbove(double bound, Instant from, Instant to) {
        return integrate(from, to, millis -> millisAbove(bound, millis));
    }

    /** Returns the integral of the part of the quantity that exceeds a bound. */
    double sumAbove(double bound, Instant from, Instant to) {
        return integrate(from, to, millis -> {
            double above = millisAbove(bound, millis);
            return above * (value(slope() > 0 ? millis - above / 2 : above / 2) - bound);
        });
    }

    /** Returns the change per millisecond in the first half of a period. */
    private double slope() {
        return (high.milliValue() / 1e3 - low.milliValue() / 1e3) * 2 / periodMillis;
    }

    /** Returns the value at a time in the first half of a period. */
    private double value(double millis) {
        return low.milliValue() / 1e3 + slope() * millis;
    }

    /** Returns how long the value exceeds a bound from the start of a period until a time in its first half. */
    private double millisAbove(double bound, double millis) {
        if (slope() == 0) {
            return value(0) > bound ? millis : 0;
        }
        double crossing = Math.clamp((bound - value(0)) / slope(), 0, millis);
        return slope() > 0 ? millis - crossing : crossing;
    }

    /**
     * Integrates a function of the quantity over seconds. The two halves of a period are symmetrical.
     *
     * @param firstHalf the integral over milliseconds, from the start of a period until a time in its first half
     */
    private double integrate(Instant from, Instant to, DoubleUnaryOperator firstHalf) {
        double whole = 2 * firstHalf.applyAsDouble(periodMillis / 2.0);
        ToDoubleFunction<Instant> inPeriod = time -> {
            double passed = Math.floorMod(time.toEpochMilli(), periodMillis);
            return passed * 2 <= periodMillis
                    ? firstHalf.applyAsDouble(passed)
                    : whole - firstHalf.applyAsDouble(periodMillis - passed);
        };
        long periods = Math.floorDiv(to.toEpochMilli(), periodMillis)
                - Math.floorDiv(from.toEpochMilli(), periodMillis);
        double millis = periods * whole + inPeriod.applyAsDouble(to) - inPeriod.applyAsDouble(from);
        return Math.rint(millis * 1e6) / 1e9; // to nanoseconds, which removes rounding errors
    }

    private static long between(long from, long to, double part) {
        return from + Math.round((to - from) * part);
    }
}
