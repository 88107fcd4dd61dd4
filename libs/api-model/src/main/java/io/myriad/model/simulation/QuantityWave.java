package io.myriad.model.simulation;

import java.time.Duration;
import java.time.Instant;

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

    /**
     * Parses a constant quantity or a wave.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static QuantityWave parse(String text) {
        int to = text.indexOf(TO);
        if (to < 0) {
            Quantity always = Quantity.parse(text);
            return new QuantityWave(always, always, 1);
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

    /** Returns the integral between two times, in the quantity's unit times seconds. */
    public double sum(Instant from, Instant to) {
        return (sumUntil(to) - sumUntil(from)) / 1e6;
    }

    /** Returns the integral since the epoch, in milli-units times milliseconds. */
    private double sumUntil(Instant time) {
        double first = low.milliValue();
        double rise = high.milliValue() - first;
        long millis = time.toEpochMilli();
        double passed = Math.floorMod(millis, periodMillis);
        double left = Math.min(passed, periodMillis - passed); // distance to the nearer end of the period; the two halves are symmetrical
        double part = first * left + rise * left * left / periodMillis;
        double whole = (first + rise / 2) * periodMillis;
        return Math.floorDiv(millis, periodMillis) * whole + (passed == left ? part : whole - part);
    }

    private static long between(long from, long to, double part) {
        return from + Math.round((to - from) * part);
    }
}
