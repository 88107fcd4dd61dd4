package io.myriad.metrics;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The response to {@code /metrics}: the metrics of a registry under upstream's names. Bucket bounds and quantiles are
 * formatted as in Go, because Prometheus rules compare them as text. Thread-safe.
 *
 * @param scrape returns the registry's content in Prometheus' text format
 */
public record MetricsText(Supplier<String> scrape) implements Supplier<String> {
    /** The media type of the response. */
    public static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** The common suffix of the labels {@code le} and {@code quantile}. */
    private static final String BOUND = "le=\"";
    private static final String QUANTILE_BEGINNING = "quanti";
    /** Represents a bucket bound of 0, which upstream has and Micrometer rejects. */
    public static final double ZERO_BOUND = 1e-9;

    /**
     * A temporary suffix for a counter whose name without {@code _total} is that of a gauge, since the registry would
     * treat them as one metric.
     */
    public static final String COUNTED = "_counted";

    /** Go formats numbers of at least a million, and those below 0.0001, with an exponent. */
    private static final int LARGE_EXPONENT = 6;
    private static final int SMALL_EXPONENT = -4;

    @Override
    public String get() {
        // Some of upstream's older counters end in _count, and the registry adds a suffix to every counter.
        return withGoNumbers(scrape.get().replace("_count_total", "_count")
                .replace(COUNTED + "_total", "_total")).toString();
    }

    /** Reformats bounds and quantiles. A regular expression would take ten times as long for megabytes of text. */
    private static StringBuilder withGoNumbers(String text) {
        Map<String, String> written = new HashMap<>();
        StringBuilder result = new StringBuilder(text.length());
        int copied = 0;
        for (int at = text.indexOf(BOUND); at >= 0; at = text.indexOf(BOUND, at + 1)) {
            int from = at + BOUND.length();
            if (isLabel(text, at) && Character.isDigit(text.charAt(from))) {
                int to = text.indexOf('"', from);
                result.append(text, copied, from)
                        .append(written.computeIfAbsent(text.substring(from, to), MetricsText::asGo));
                copied = to;
            }
        }
        return result.append(text, copied, text.length());
    }

    private static boolean isLabel(String text, int bound) {
        int quantile = bound - QUANTILE_BEGINNING.length();
        int name = text.startsWith(QUANTILE_BEGINNING, quantile) ? quantile : bound;
        return name > 0 && (text.charAt(name - 1) == '{' || text.charAt(name - 1) == ',');
    }

    private static String asGo(String number) {
        if (Double.parseDouble(number) == ZERO_BOUND) {
            return "0";
        }
        BigDecimal value = new BigDecimal(number).stripTrailingZeros();
        int exponent = value.precision() - value.scale() - 1;
        if (exponent >= SMALL_EXPONENT && exponent < LARGE_EXPONENT) {
            return value.toPlainString();
        }
        String digits = value.unscaledValue().toString();
        String fraction = digits.length() == 1 ? "" : "." + digits.substring(1);
        return digits.charAt(0) + fraction + "e%+03d".formatted(exponent);
    }
}
