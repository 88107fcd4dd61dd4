package io.myriad.apiserver.aggregation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.myriad.model.simulation.QuantityWave;

/**
 * Parses the value of a metric's annotation: one or more series, separated by semicolons or line breaks, each a
 * quantity or a wave after optional labels, as in <code>{queue=orders} 30; {queue=mail} 0..50/10m</code>.
 */
final class MetricAnnotation {
    private static final Pattern SERIES = Pattern.compile("(?:\\{([^{}]*+)}\\s*+)?([^\\s{}]++)");
    private static final Pattern LABEL = Pattern.compile("\\s*+([\\w./-]++)\\s*+=\\s*+(\"?)([\\w.-]*+)\\2\\s*+");

    /** One time series of a metric. */
    record Series(Map<String, String> labels, QuantityWave value) {}

    private MetricAnnotation() {}

    /** @throws IllegalArgumentException if the text is malformed */
    static List<Series> parse(String text) {
        List<Series> all = new ArrayList<>();
        for (String part : text.split("[;\\n]", -1)) {
            if (!part.isBlank()) {
                all.add(series(part.strip()));
            }
        }
        if (all.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        return all;
    }

    private static Series series(String text) {
        Matcher series = SERIES.matcher(text);
        if (!series.matches()) {
            throw new IllegalArgumentException("a series must be a value after optional labels");
        }
        Map<String, String> labels = new TreeMap<>();
        String list = series.group(1);
        for (String pair : list == null || list.isBlank() ? new String[0] : list.split(",", -1)) {
            Matcher label = LABEL.matcher(pair);
            if (!label.matches()) {
                throw new IllegalArgumentException("labels must have the form {name=value,...}");
            }
            labels.put(label.group(1), label.group(3));
        }
        return new Series(labels, QuantityWave.parse(series.group(2)));
    }
}
