package io.myriad.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of all services, read from the table {@code metrics.txt}. A table is used instead of descriptions in the
 * code because a meter with labels is registered only when it is first used, and the reference must list it anyway.
 */
public final class MetricCatalog {
    /**
     * A metric as Prometheus sees it.
     *
     * @param section the services that have it
     * @param labels sorted, without {@code le}
     */
    public record Metric(String section, String name, String type, List<String> labels, String help) {}

    private static final Map<String, Metric> METRICS = read();

    private MetricCatalog() {}

    /** All metrics, in the order of the table. */
    public static List<Metric> all() {
        return List.copyOf(METRICS.values());
    }

    /** Returns the metric that has this name on {@code /metrics}, or null. */
    public static @Nullable Metric named(String name) {
        return METRICS.get(name);
    }

    /** Returns a filter that gives each meter its help text. Meters that are not in the table remain unchanged. */
    public static MeterFilter descriptions() {
        return new MeterFilter() {
            @Override
            public Meter.Id map(Meter.Id id) {
                Metric metric = find(id);
                return metric == null
                        ? id
                        : new Meter.Id(id.getName(), Tags.of(id.getTags()), id.getBaseUnit(), metric.help(),
                                id.getType());
            }
        };
    }

    /** Returns the lines {@code # HELP} and {@code # TYPE}, for a metric that is written without a registry. */
    public static String header(String name) {
        Metric metric = Objects.requireNonNull(METRICS.get(name), name);
        return "# HELP " + name + " " + metric.help() + "\n# TYPE " + name + " " + metric.type() + "\n";
    }

    /** The name of a meter may lack the suffix that the Prometheus registry appends. */
    private static @Nullable Metric find(Meter.Id id) {
        String name = id.getName().replace('.', '_');
        String suffixed = switch (id.getType()) {
            case COUNTER -> name.replace(MetricsText.COUNTED, "") + "_total";
            case TIMER -> name + "_seconds";
            default -> name;
        };
        return METRICS.getOrDefault(suffixed, METRICS.get(name));
    }

    private static Map<String, Metric> read() {
        Map<String, Metric> metrics = new LinkedHashMap<>();
        try (InputStream in = Objects.requireNonNull(MetricCatalog.class.getResourceAsStream("metrics.txt"))) {
            String section = "";
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                if (line.startsWith("[")) {
                    section = line.substring(1, line.length() - 1);
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    String[] columns = line.split("\\|", -1);
                    String name = columns[0].strip();
                    List<String> labels = columns[2].isBlank() ? List.of() : List.of(columns[2].strip().split(" "));
                    metrics.put(name, new Metric(section, name, columns[1].strip(), labels, columns[3].strip()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return metrics;
    }
}
