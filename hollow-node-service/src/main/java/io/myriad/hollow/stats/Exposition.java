package io.myriad.hollow.stats;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.StringJoiner;

/** Writes Prometheus' text format: each metric family is declared and then followed by its samples. */
final class Exposition {
    private static final int DECIMALS = 9;

    private final StringBuilder text = new StringBuilder();
    private String family = "";

    /** Formats label names and values, which alternate. */
    static String labels(String... namesAndValues) {
        StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            labels.add(namesAndValues[i] + "=\""
                    + namesAndValues[i + 1].replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"");
        }
        return labels.toString();
    }

    /** Starts a metric family. */
    Exposition declare(String name, String type, String help) {
        family = name;
        text.append("# HELP ").append(name).append(' ').append(help).append("\n# TYPE ").append(name).append(' ')
                .append(type).append('\n');
        return this;
    }

    /** Adds a sample to the current family. */
    void sample(String labels, double value) {
        line(family, labels, value).append('\n');
    }

    /** Adds a sample with a timestamp to the current family. */
    void sample(String labels, double value, Instant time) {
        line(family, labels, value).append(' ').append(time.toEpochMilli()).append('\n');
    }

    /** Adds the samples of a histogram to the current family. */
    void samples(Histogram histogram) {
        for (int i = 0; i < Histogram.BOUNDS.size(); i++) {
            line(family + "_bucket", labels("le", number(Histogram.BOUNDS.get(i))), histogram.buckets().get(i))
                    .append('\n');
        }
        line(family + "_bucket", labels("le", "+Inf"), histogram.count()).append('\n');
        line(family + "_sum", "", histogram.sum()).append('\n');
        line(family + "_count", "", histogram.count()).append('\n');
    }

    private StringBuilder line(String name, String labels, Number value) {
        return text.append(name).append(labels).append(' ').append(number(value.doubleValue()));
    }

    private static String number(double value) {
        return BigDecimal.valueOf(Math.min(value, Double.MAX_VALUE)).setScale(DECIMALS, RoundingMode.HALF_UP)
                .stripTrailingZeros().toPlainString();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
