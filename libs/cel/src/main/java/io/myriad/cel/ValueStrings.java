package io.myriad.cel;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

/** Converts values to strings as cel-go does. */
final class ValueStrings {
    /**
     * Numbers with more integer digits than this, or more than {@link #MAX_ZEROS} leading zeros in the fraction, get an
     * exponent.
     */
    private static final int MAX_WHOLE_DIGITS = 6;
    private static final int MAX_ZEROS = 3;

    private ValueStrings() {}

    /** Formats a double with the fewest digits that identify it: {@code 1}, {@code 0.25}, {@code 1e+06}. */
    static String of(double number) {
        if (Double.isNaN(number)) {
            return "NaN";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "+Inf" : "-Inf";
        }
        if (number == 0) {
            return 1 / number < 0 ? "-0" : "0";
        }
        BigDecimal decimal = new BigDecimal(Double.toString(number)).stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        if (exponent < MAX_WHOLE_DIGITS && exponent >= -MAX_ZEROS - 1) {
            return decimal.toPlainString();
        }
        int power = Math.abs(exponent);
        return decimal.movePointLeft(exponent).toPlainString() + (exponent < 0 ? "e-" : "e+")
                + (power < 10 ? "0" : "") + power;
    }

    /** Formats a timestamp without trailing zeros in the fraction; Java would pad it to three, six or nine digits. */
    static String of(Instant time) {
        String text = time.toString();
        return text.indexOf('.') < 0 ? text : text.replaceFirst("0+Z$", "Z");
    }

    /** Formats a duration as fractional seconds. */
    static String of(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
        return seconds.signum() == 0 ? "0s" : seconds.stripTrailingZeros().toPlainString() + "s";
    }
}
