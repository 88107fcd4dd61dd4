package io.myriad.system;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Every query of the dashboards, evaluated by a real Prometheus that scrapes a running cluster: each must return data, within the limit of lines. */
@Tag("peers")
class PrometheusTest {
    private static final String NAME = "prometheus";
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration ASKING = Duration.ofSeconds(10);
    /** The panels for events that a healthy cluster may not have. Other tests check that their metrics exist. */
    private static final Set<String> QUIET = Set.of("Consistent read wait time", "Checkpoint commit latency, p99",
            "Failed gRPC calls", "Rejected requests", "Deprecated APIs in use");

    @TempDir
    static Path home;
    private static MyriadCommand myriad;
    private static RunningSystem system;
    private static Process prometheus;
    private static int port;

    @BeforeAll
    static void create() throws Exception {
        assumeTrue(Stream.of(System.getenv("PATH").split(":")).anyMatch(
                directory -> Files.isExecutable(Path.of(directory, "prometheus"))),
                "there is no prometheus on the PATH; Debian has it as a package of that name");
        myriad = new MyriadCommand(home);
        myriad.run("create", "cluster", "--name", NAME, "--nodes", "2", "--stores", "3", "--separate", "--wait", "8m");
        system = new RunningSystem(myriad, NAME);
        port = FreePorts.one();
        Path settings = Files.writeString(home.resolve("prometheus.yml"), settings());
        ProcessBuilder builder = new ProcessBuilder("prometheus", "--config.file=" + settings,
                "--storage.tsdb.path=" + home.resolve("tsdb"), "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true).redirectOutput(home.resolve("prometheus.log").toFile());
        builder.environment().put("GOMEMLIMIT", "512MiB");
        prometheus = builder.start();
    }

    @AfterAll
    static void delete() throws Exception {
        if (prometheus != null) {
            prometheus.destroy();
            if (!prometheus.waitFor(ASKING.toSeconds(), TimeUnit.SECONDS)) {
                prometheus.destroyForcibly();
            }
        }
        if (myriad != null) {
            myriad.call("delete", "cluster", "--name", NAME);
        }
    }

    @Test
    void everyQueryReturnsData() throws Exception {
        try (KubernetesClient client = system.client(); HttpClient http = HttpClient.newHttpClient()) {
            Workload.create(client);
            int[] round = new int[1];
            Await.until("data for every query", PATIENCE, () -> {
                // Rates need something that goes on.
                client.apps().deployments().inNamespace("default").withName("web").scale(4 + round[0]++ % 3);
                client.pods().inNamespace("default").list();
                Set<String> empty = new TreeSet<>();
                for (Query query : Dashboards.queries()) {
                    if (!QUIET.contains(query.name()) && lines(http, query).isEmpty()) {
                        empty.add(query.toString());
                    }
                }
                if (!empty.isEmpty()) {
                    throw new IllegalStateException("no data for " + empty);
                }
                return true;
            });
            assertThat(Dashboards.queries()).hasSizeGreaterThan(100);
            for (JsonNode dashboard : Dashboards.all()) {
                for (JsonNode panel : Dashboards.panels(dashboard)) {
                    assertThat(legends(http, Dashboards.queries(dashboard, panel))).as(panel.path("title").asString())
                            .hasSizeLessThanOrEqualTo(Dashboards.MAX_LINES).doesNotHaveDuplicates();
                }
            }
            assertThat(get(http, "rules").findValuesAsString("health")).isNotEmpty().containsOnly("ok");
        }
    }

    /** The legend of each line that the queries draw. Fails if a label in it is missing. */
    private static List<String> legends(HttpClient http, List<Query> queries) throws IOException, InterruptedException {
        List<String> legends = new ArrayList<>();
        for (Query query : queries) {
            for (JsonNode line : lines(http, query)) {
                String legend = query.legend();
                for (String label : query.legendLabels()) {
                    String value = line.path("metric").path(label).asString("");
                    assertThat(value).as(label + " in " + query).isNotEmpty();
                    legend = legend.replace("{{" + label + "}}", value);
                }
                legends.add(legend);
            }
        }
        return legends;
    }

    /** The series of the last five minutes that have a number. */
    private static List<JsonNode> lines(HttpClient http, Query query) throws IOException, InterruptedException {
        long now = Instant.now().getEpochSecond();
        return get(http, "query_range?step=10&start=" + (now - 300) + "&end=" + now + "&query="
                + URLEncoder.encode(query.filled(), StandardCharsets.UTF_8)).path("result").valueStream()
                .filter(line -> line.path("values").valueStream()
                        .anyMatch(point -> !point.get(1).asString().equals("NaN")))
                .toList();
    }

    private static JsonNode get(HttpClient http, String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path)).timeout(ASKING)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() == 503) {
            throw new IOException("Prometheus is starting");
        }
        assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(answer.body()).path("data");
    }

    /**
     * The jobs and the scrape interval of observability/prometheus.yml. The API server's page has 2 MB, and Prometheus abandons a
     * scrape after one interval. With a shorter one, a busy machine renders pages for nobody, and has no time left for requests.
     */
    private static String settings() throws Exception {
        StringBuilder text = new StringBuilder("global: {scrape_interval: 10s, evaluation_interval: 2s}\nrule_files: ["
                + Rules.file() + "]\nscrape_configs:\n");
        Map<String, ActuatorClient> ports = system.actuators();
        for (String job : Query.JOBS) {
            List<String> targets = ports.entrySet().stream()
                    .filter(service -> ScrapedPages.job(service.getKey()).equals(job))
                    .map(service -> "127.0.0.1:" + service.getValue().port()).toList();
            text.append("""
                      - job_name: %s
                        metrics_path: /actuator/prometheus
                        authorization: {credentials_file: "%s"}
                        static_configs: [{targets: [%s]}]
                    """.formatted(job, system.pki().resolveSibling("management.token"), String.join(", ", targets)));
        }
        return text.toString();
    }
}
