package io.myriad.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A metric that upstream marks STABLE or BETA, and what a page says of it.
 *
 * @param component whose it is, or {@code every}
 * @param bounds of a histogram, as text
 */
record UpstreamMetric(String component, String name, String type, Set<String> labels, List<String> bounds) {
    private static final Pattern SAMPLE = Pattern.compile("(\\w+?)(_bucket|_sum|_count)?(?:\\{(.*)})? \\S+(?: \\d+)?");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** The table that {@code tests/upstream/record/metrics} writes. */
    static List<UpstreamMetric> all() throws IOException {
        List<UpstreamMetric> all = new ArrayList<>();
        try (InputStream in = UpstreamMetric.class.getResourceAsStream("/upstream-metrics.txt")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            for (String line : text.lines().filter(line -> !line.startsWith("#")).toList()) {
                String[] parts = line.split(" \\| ?", -1);
                all.add(new UpstreamMetric(parts[0], parts[1], parts[2],
                        new TreeSet<>(parts.length > 3 ? words(parts[3]) : List.of()),
                        parts.length > 4 ? words(parts[4]) : List.of()));
            }
        }
        return all;
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split(" "));
    }

    /** What is wrong with it on a page, or empty. */
    String differenceFrom(Map<String, UpstreamMetric> page) {
        UpstreamMetric shown = page.get(name);
        if (shown == null) {
            return component + " has no " + name;
        }
        boolean same = shown.type.equals(type) && shown.labels.equals(labels) && shown.bounds.equals(bounds);
        return same
                ? ""
                : name + ": " + shown.type + " " + shown.labels + " " + shown.bounds + " instead of " + type + " "
                        + labels + " " + bounds;
    }

    /** The metrics of a page of which there are samples. */
    static Map<String, UpstreamMetric> shown(String page) {
        Map<String, String> types = new TreeMap<>();
        Map<String, Set<String>> labels = new TreeMap<>();
        Map<String, Set<String>> bounds = new TreeMap<>();
        for (String line : page.lines().toList()) {
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ");
                types.put(words[2], words[3]);
                continue;
            }
            Matcher sample = SAMPLE.matcher(line);
            if (line.startsWith("#") || !sample.matches()) {
                continue;
            }
            String suffix = sample.group(2) == null ? "" : sample.group(2);
            String name = types.containsKey(sample.group(1) + suffix) ? sample.group(1) + suffix : sample.group(1);
            Set<String> names = labels.computeIfAbsent(name, first -> new TreeSet<>());
            Matcher label = LABEL.matcher(sample.group(3) == null ? "" : sample.group(3));
            while (label.find()) {
                if (label.group(1).equals("le")) {
                    bounds.computeIfAbsent(name, first -> new LinkedHashSet<>()).add(label.group(2));
                } else {
                    names.add(label.group(1));
                }
            }
        }
        Map<String, UpstreamMetric> shown = new TreeMap<>();
        labels.forEach(
                (name, found) -> shown.put(name, new UpstreamMetric("", name, types.getOrDefault(name, ""), found,
                        bounds.getOrDefault(name, Set.of()).stream().filter(bound -> !bound.equals("+Inf")).toList())));
        return shown;
    }
}
