package io.myriad.cel;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

/** Texts of values as the language's implementation in Go writes them. */
final class ValueTexts {
    /** Numbers with more digits before the point have an exponent, and so have those with more zeros after it. */
    private static final int MAX_WHOLE_DIGITS = 6;
    private static final int MAX_ZEROS = 3;

    private ValueTexts() {}

    /** The fewest digits that mean this number: {@code 1}, {@code 0.25}, {@code 1e+06}. */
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

    /** As many digits of a second as there are, where Java writes three, six or nine. */
    static String of(Instant time) {
        String text = time.toString();
        return text.indexOf('.') < 0 ? text : text.replaceFirst("0+Z$", "Z");
    }

    /** Seconds with a fraction. */
    static String of(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
        return seconds.signum() == 0 ? "0s" : seconds.stripTrailingZeros().toPlainString() + "s";
    }
}
