package io.myriad.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.metrics.MetricCatalog.Metric;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the table with the source code and the reference. {@code OperationsTest} compares it with running services. */
class MetricCatalogTest {
    private static final Path CHECKOUT = Path.of("../..");
    private static final Path REFERENCE = CHECKOUT.resolve("docs/metrics.md");
    private static final String GENERATED = "<!-- The rest is generated from metrics.txt by MetricCatalogTest. -->\n";
    /** A name, or the part after a common prefix, that is passed to Micrometer or to a method that wraps it. */
    private static final Pattern REGISTRATION = Pattern.compile(
            "\\b(?:builder|counter|gauge|timer|summary|count|GaugeFamily)\\(\\s*(?:registry,\\s*)?(?:\\w+ \\+ )?"
                    + "\"([a-z]+_[a-z0-9_]*[a-z0-9])\"");
    private static final Pattern LITERAL = Pattern.compile("\"([a-z_][a-z0-9_]{4,})\"");

    @Test
    void metersGetTheirHelpText() {
        MeterRegistry registry = new SimpleMeterRegistry();
        registry.config().meterFilter(MetricCatalog.descriptions());

        assertThat(registry.counter("workqueue_adds", "name", "job").getId().getDescription())
                .isEqualTo("Items added to a work queue.");
        assertThat(registry.get("workqueue_adds").counter().getId().getTag("name")).isEqualTo("job");
        assertThat(registry.timer("etcd_request_duration").getId().getDescription())
                .isEqualTo("Latency of requests to the store.");
        assertThat(registry.counter("aggregator_unavailable_apiservice" + MetricsText.COUNTED).getId().getDescription())
                .isEqualTo("Times that an APIService became unavailable.");
        assertThat(Counter.builder("other").description("Own text").register(registry).getId().getDescription())
                .isEqualTo("Own text");
    }

    @Test
    void everyEntryIsWellFormed() {
        assertThat(MetricCatalog.all()).isNotEmpty().allSatisfy(metric -> {
            assertThat(metric.type()).isIn("counter", "gauge", "histogram", "summary");
            assertThat(metric.labels()).isSorted();
            assertThat(metric.help()).matches("[A-Z0-9].+\\.");
        });
    }

    /** Also finds the meters that are registered only after a failure, which a scrape of a healthy cluster lacks. */
    @Test
    void theTableMatchesTheSourceCode() throws IOException {
        Set<String> registered = new TreeSet<>();
        Set<String> literals = new TreeSet<>();
        for (Path file : sourceFiles()) {
            String source = Files.readString(file);
            if (source.contains("micrometer") || source.contains("registry()") || source.contains("MetricCatalog")
                    || source.contains("metrics.gauge(")) {
                REGISTRATION.matcher(source).results().forEach(found -> registered.add(found.group(1)));
                LITERAL.matcher(source).results().forEach(found -> literals.add(found.group(1)));
            }
        }
        List<String> names = MetricCatalog.all().stream().map(Metric::name).toList();

        assertThat(registered).hasSizeGreaterThan(100)
                .filteredOn(part -> names.stream().noneMatch(name -> endsWith(name, part)))
                .as("registered, but not in metrics.txt").isEmpty();
        assertThat(names).filteredOn(name -> literals.stream().noneMatch(part -> endsWith(name, part)))
                .as("in metrics.txt, but not in the code").isEmpty();
    }

    @Test
    void theReferenceIsUpToDate() throws IOException {
        String actual = Files.readString(REFERENCE);
        StringBuilder expected = new StringBuilder(actual.substring(0, actual.indexOf(GENERATED))).append(GENERATED);
        String section = "";
        for (Metric metric : MetricCatalog.all()) {
            if (!metric.section().equals(section)) {
                section = metric.section();
                expected.append("\n## ").append(section)
                        .append("\n\n| name | type | labels | help |\n|---|---|---|---|\n");
            }
            String labels = metric.labels().stream().map(label -> "`" + label + "`").collect(Collectors.joining(", "));
            expected.append("| `%s` | %s | %s | %s |\n".formatted(metric.name(), metric.type(), labels, metric.help()));
        }
        if (Boolean.getBoolean("update")) {
            Files.writeString(REFERENCE, expected);
        }
        assertThat(REFERENCE).as("run this test with -Dupdate=true to regenerate").hasContent(expected.toString());
    }

    private static boolean endsWith(String name, String part) {
        return name.endsWith(part) || name.endsWith(part + "_total") || name.endsWith(part + "_seconds");
    }

    private static List<Path> sourceFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String module : List.of("store-service", "apiserver-service", "controller-service", "scheduler-service",
                "hollow-node-service", "libs/control-runtime", "libs/metrics")) {
            try (Stream<Path> all = Files.walk(CHECKOUT.resolve(module).resolve("src/main/java"))) {
                all.filter(Files::isRegularFile).forEach(files::add);
            }
        }
        return files;
    }
}
