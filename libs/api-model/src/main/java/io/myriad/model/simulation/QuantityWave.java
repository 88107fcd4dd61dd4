package io.myriad.model.simulation;

import java.time.Duration;
import java.time.Instant;

import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Quantity;

/**
 * A quantity that may rise and fall: {@code 250m} always is the same, {@code 100m..500m/10m} rises evenly from the first
 * quantity to the second and falls back, once in ten minutes. Waves of the same period are in step.
 *
 * @param low the quantity at the beginning of each period
 * @param high the quantity in its middle
 */
public record QuantityWave(Quantity low, Quantity high, long periodMillis) {
    private static final String TO = "..";

    /**
     * Reads a quantity or a wave.
     *
     * @throws IllegalArgumentException when the text is neither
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

    /** The quantity at a time. */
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

    /** The sum over the seconds between two times, as of a meter that counts. */
    public double sum(Instant from, Instant to) {
        return (sumUntil(to) - sumUntil(from)) / 1e6;
    }

    /** Thousandths times milliseconds since the epoch. */
    private double sumUntil(Instant time) {
        double first = low.milliValue();
        double rise = high.milliValue() - first;
        long millis = time.toEpochMilli();
        double passed = Math.floorMod(millis, periodMillis);
        double left = Math.min(passed, periodMillis - passed); // to the nearer end, the halves are symmetrical
        double part = first * left + rise * left * left / periodMillis;
        double whole = (first + rise / 2) * periodMillis;
        return Math.floorDiv(millis, periodMillis) * whole + (passed == left ? part : whole - part);
    }

    private static long between(long from, long to, double part) {
        return from + Math.round((to - from) * part);
    }
}
