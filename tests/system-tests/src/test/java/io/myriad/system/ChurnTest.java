package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Creates and deletes namespaces, CRDs, nodes and Jobs under new names, until a leak would show. */
@Tag("long")
final class ChurnTest {
    private static final int ROUNDS = Integer.getInteger("rounds", 40);
    private static final int TEAMS_PER_ROUND = 25;
    private static final String TEAM = """
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: NAME, labels: {churn: "true"}}}
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.NAME.example.com, labels: {churn: "true"}}
            spec:
              group: NAME.example.com
              scope: Namespaced
              names: {kind: Widget, plural: widgets}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            ---
            apiVersion: v1
            kind: Node
            metadata: {name: NAME, labels: {churn: "true", topology.kubernetes.io/zone: NAME}, annotations: {kwok.x-k8s.io/node: fake}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: NAME, namespace: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
            ---
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: NAME, namespace: NAME}
            spec: {hard: {secrets: 9, count/widgets.NAME.example.com: 9}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: NAME, namespace: NAME}
            spec:
              template:
                metadata: {labels: {app: NAME}}
                spec: {nodeSelector: {topology.kubernetes.io/zone: NAME}, restartPolicy: Never, containers: [{name: c, image: NAME, command: ["true"]}]}
            """;

    private record Usage(long heapKibibytes, long series, long storeKibibytes) {}

    @Test
    void nothingGrowsWithWhatIsGone(@TempDir Path home) throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "churn", "--nodes=2", "--store-flag=snapshot-count=1000",
                "--apiserver-flag=etcd-compaction-interval=5s", "--apiserver-flag=event-ttl=10s");
                KubernetesClient client = cluster.client()) {
            shortenCacheExpiry(cluster);
            List<Usage> rounds = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                churn(client, round);
                rounds.add(measure(cluster.services(), round));
                System.out.printf("after %d teams: %s%n", (round + 1) * TEAMS_PER_ROUND, rounds.getLast());
            }
            assertLevel("live heap", rounds, Usage::heapKibibytes, 1.05);
            assertLevel("metric series", rounds, Usage::series, 1.01);
            assertLevel("store", rounds, Usage::storeKibibytes, 1.5);
        }
    }

    private static void shortenCacheExpiry(TestCluster cluster) throws Exception {
        TestCluster.Service any = cluster.services().getFirst();
        Path command = cluster.directory().resolve("run").resolve(any.process() + ".command");
        Files.writeString(command,
                "export JAVA_TOOL_OPTIONS=-Dmyriad.cache-idle-seconds=30\n" + Files.readString(command));
        TestCluster.kill(any.pid());
        cluster.awaitAnother(any);
    }

    /** Compares the minima of the last two quarters, since bounded caches fill in the first half. */
    private static void assertLevel(String what, List<Usage> rounds, ToLongFunction<Usage> figure, double tolerance) {
        long third = rounds.subList(ROUNDS / 2, ROUNDS * 3 / 4).stream().mapToLong(figure).min().orElseThrow();
        long fourth = rounds.subList(ROUNDS * 3 / 4, ROUNDS).stream().mapToLong(figure).min().orElseThrow();
        assertThat(fourth).as(what).isLessThanOrEqualTo((long) (third * tolerance));
    }

    private static void churn(KubernetesClient client, int round) {
        List<String> teams = IntStream.range(0, TEAMS_PER_ROUND).mapToObj(i -> "team-" + round + "-" + i).toList();
        teams.forEach(team -> client.resourceList(TEAM.replace("NAME", team)).items()
                .forEach(object -> client.resource(object).create()));
        for (String team : teams) {
            Await.until("a widget is created", TestCluster.PATIENCE,
                    () -> client.raw("/apis/" + team + ".example.com/v1/namespaces/" + team + "/widgets", "POST",
                            Map.of("apiVersion", team + ".example.com/v1", "kind", "Widget", "metadata",
                                    Map.of("name", team))) != null);
            Await.until("the Job completes", TestCluster.PATIENCE, () -> client.batch().v1().jobs().inNamespace(team)
                    .withName(team).get().getStatus().getCompletionTime() != null);
        }
        teams.forEach(team -> client.namespaces().withName(team).delete());
        client.apiextensions().v1().customResourceDefinitions().withLabel("churn").delete();
        client.nodes().withLabel("churn").delete();
        Await.until("all is deleted", TestCluster.PATIENCE,
                () -> client.namespaces().withLabel("churn").list().getItems().isEmpty()
                        && client.apiextensions().v1().customResourceDefinitions().withLabel("churn").list().getItems()
                                .isEmpty());
    }

    /** Keeps the class histogram and the metrics in {@code target/churn}, where two rounds show what grows. */
    private static Usage measure(List<TestCluster.Service> services, int round) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "churn").toAbsolutePath());
        String histogram = new Program(Path.of(System.getProperty("java.home"), "bin", "jcmd"), directory, Map.of())
                .run(Long.toString(services.getFirst().pid()), "GC.class_histogram");
        Files.writeString(directory.resolve("heap-" + round), histogram);
        List<String> series = new ArrayList<>();
        for (TestCluster.Service service : services) {
            service.actuator().body("prometheus").lines().filter(line -> !line.startsWith("#")).forEach(series::add);
        }
        Files.write(directory.resolve("metrics-" + round), series);
        // The history of the watch caches has the last 75 s, so its size depends on the speed of the rounds.
        long history = value(series, "myriad_cache_memory_bytes{part=\"history\"");
        return new Usage((lastNumber(histogram) - history) >> 10, series.size(),
                value(series, "etcd_mvcc_db_total_size_in_bytes") >> 10);
    }

    private static long value(List<String> series, String prefix) {
        return lastNumber(series.stream().filter(line -> line.startsWith(prefix)).findFirst().orElseThrow());
    }

    private static long lastNumber(String text) {
        return (long) Double.parseDouble(text.substring(text.stripTrailing().lastIndexOf(' ')));
    }
}
