package io.myriad.system;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/** Every load of {@code myriad bench}, as small as possible. */
@Tag("clients")
@ExtendWith(SharedCluster.Resolver.class)
class BenchTest {
    private static SharedCluster cluster;

    @BeforeAll
    static void fill(SharedCluster shared) throws IOException, InterruptedException {
        cluster = shared;
        assertThat(bench("fill", "--pods", "20", "--nodes", "2", "--leases", "2", "--events", "2", "--configmaps", "2",
                "--keep")).contains("\"name\": \"writes\"");
    }

    @AfterAll
    static void clean() throws IOException, InterruptedException {
        assertThat(cluster.myriad("bench", "clean").output()).contains("objects removed");
        assertThat(cluster.kubectl().run("get", "pods,nodes,leases,events,configmaps", "--all-namespaces",
                "--selector=myriad.io/bench")).doesNotContain("myriad-bench");
    }

    /** Whether service levels are met depends on the machine. */
    private static String bench(String... arguments) throws IOException, InterruptedException {
        String[] command = new String[arguments.length + 3];
        command[0] = "bench";
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        command[arguments.length + 1] = "--output";
        command[arguments.length + 2] = "json";
        MyriadCommand.Result result = cluster.myriad(command);
        assertThat(result.exitCode()).as(result.output()).isIn(0, 2);
        return result.output();
    }

    @Test
    void listsPodsInEveryFormat() throws IOException, InterruptedException {
        assertThat(bench("list", "--lists", "1")).contains("\"name\": \"protobuf, p99\"", "\"name\": \"JSON, p99\"",
                "\"name\": \"table, p99\"", "\"name\": \"table, processor time of the server\"");
    }

    @Test
    void listsPodsWithKubectl() throws IOException, InterruptedException {
        assertThat(bench("kubectl", "--lists", "1", "--kubectl", Peers.program("kubectl").toString()))
                .contains("\"name\": \"get pods, p50\"", "\"name\": \"get pods, processor time of the server\"");
    }

    @Test
    void aKubectlThatFailsIsNotMeasured() throws IOException, InterruptedException {
        MyriadCommand.Result result = cluster.myriad("bench", "kubectl", "--kubectl", "/usr/bin/false");

        assertThat(result.exitCode()).isOne();
        assertThat(result.output()).contains("/usr/bin/false exited with code 1");
    }

    @ParameterizedTest
    @CsvSource({"node, 'list, p99'", "label, 'list, p99'", "lease, 'renewal, p99'", "watch, 'delivery, p99'",
            "churn, 'pod start, p99'"})
    void measuresAtASteadyRate(String load, String figure) throws IOException, InterruptedException {
        assertThat(bench(load, "--rate", "10", "--duration", "200ms")).contains("\"name\": \"" + figure + "\"");
    }

    @Test
    void rollsOutDeploymentsAndRemovesThem() throws IOException, InterruptedException {
        assertThat(bench("rollout", "--deployments", "2", "--replicas", "3", "--timeout", "2m", "--settle", "1ms"))
                .contains("\"name\": \"all pods ready\"", "\"name\": \"Events, all pods ready\"",
                        "\"name\": \"rolling update\"", "\"name\": \"memory, rolling update\"", "\"pods\": 6");
        assertThat(cluster.kubectl().run("get", "deployments,replicasets", "--all-namespaces"))
                .doesNotContain("myriad-bench");
    }

    @Test
    void rollsOutApplicationsAndRestoresTheNodes() throws IOException, InterruptedException {
        assertThat(bench("rollout", "--shape", "production", "--deployments", "2", "--replicas", "1", "--timeout", "2m",
                "--settle", "1ms", "--skip-update")).contains("\"name\": \"all pods ready\"",
                        "\"name\": \"Events dropped so far\"", "\"name\": \"disk space, peak\"",
                        "\"name\": \"disk space, after compaction and defragmentation\"");
        assertThat(cluster.kubectl().run("get", "nodes", "--output=json")).doesNotContain("bench-added", "sizeBytes");
    }

    @Test
    void describesNodes() throws IOException, InterruptedException {
        assertThat(bench("describe", "--lists", "1", "--kubectl", Peers.program("kubectl").toString()))
                .contains("\"name\": \"describe node, p50\"");
    }

    @Test
    void comparesHeartbeats() throws IOException, InterruptedException {
        assertThat(bench("heartbeat", "--rate", "10", "--duration", "200ms"))
                .contains("\"name\": \"log, Node status against Lease\"");
    }

    @Test
    void givesCustomResourcesAStatusAndRemovesThem() throws IOException, InterruptedException {
        assertThat(bench("custom", "--objects", "5")).contains("\"name\": \"all objects have a status\"");
        assertThat(cluster.kubectl().run("get", "customresourcedefinitions")).doesNotContain("myriad-bench");
    }

    @Test
    void measuresAnIdleCluster() throws IOException, InterruptedException {
        assertThat(bench("idle", "--duration", "200ms")).contains(
                "\"name\": \"processor time per second, all processes\"", "\"name\": \"memory, all processes\"");
    }

    @Test
    void soaksAndReportsGrowth() throws IOException, InterruptedException {
        assertThat(bench("soak", "--rate", "10", "--duration", "3s")).contains("\"name\": \"pod start, p99\"",
                "\"name\": \"pod start, p99, growth\"");
    }

    @Test
    @Tag("peers")
    void comparesARolloutWithKwokctl(@TempDir Path directory) throws IOException, InterruptedException {
        Path chart = directory.resolve("rollout.svg");

        assertThat(bench("compare", "rollout", "--nodes", "2", "--deployments", "2", "--replicas", "3", "--rounds", "1",
                "--timeout", "2m", "--settle", "1ms", "--skip-update", "--chart", chart.toString(), "--kwokctl",
                Peers.program("kwokctl").toString())).contains("\"ratio\"", "\"system\": \"upstream\"")
                .doesNotContain("rolling update", "did not become ready");
        assertThat(chart).content().contains("6 pods on 2 nodes");
    }

    @Test
    @Tag("peers")
    void comparesAMatrixWithKubeApiserver() throws IOException, InterruptedException {
        String matrix = cluster.file("matrix.yaml", """
                objects:
                  settings: {manifest: {apiVersion: v1, kind: ConfigMap, data: {level: info}}}
                cells:
                  - {verb: update, object: settings, format: protobuf, token: true, webhook: true, policy: true}
                  - {verb: watch, object: settings, audit: true}
                """);

        assertThat(bench("compare", "--matrix", matrix, "--rounds", "1", "--duration", "200ms", "--warmup", "1ms"))
                .contains("update settings, protobuf, token, webhook, policy: p99", "watch settings, json, audit: p99",
                        "\"ratio\"")
                .doesNotContain("failed (");
    }

    @Test
    @Tag("peers")
    void comparesADayWithKwokctl() throws IOException, InterruptedException {
        String output = bench("day", "--compare", "--nodes", "8", "--teams", "2",
                "--duration", "2s", "--linger", "10s", "--timeout", "3m", "--kwokctl",
                Peers.program("kwokctl").toString());
        JsonNode report = JsonMapper.shared().readTree(output.substring(output.indexOf("{")));

        assertThat(report.path("figures").valueStream().filter(figure -> figure.has("ratio")))
                .map(figure -> figure.path("name").asString()).contains("fill, all pods ready", "idle, cores",
                        "update, a tenth of the teams updated", "deletion, a tenth of the teams deleted");
    }

    @Test
    void runsStormsAndRemovesTheirPermissions() throws IOException, InterruptedException {
        String kubeconfig = cluster.file("storm.kubeconfig", cluster.kubectl().run("config", "view", "--raw"));
        assertThat(
                bench("storm", "waves", "patches", "kube-proxy", "conversion", "--objects", "300", "--kubeconfig",
                        kubeconfig, "--pods", "0", "--clients",
                        "5", "--duration", "3s", "--linger", "1ms"))
                .contains("\"name\": \"waves, storm, complete responses\"",
                        "\"name\": \"conversion, calls of the webhook\"", "\"name\": \"patches, write, p99\"",
                        "\"name\": \"kube-proxy, storm, delay of events, p99\"")
                .doesNotContain("failed (");
        assertThat(cluster.kubectl().run("get", "clusterroles,clusterrolebindings,crds")).doesNotContain("myriad-bench",
                "bench.myriad.io");
    }

    @Test
    void aUserIsBlockedListedAndReleased() throws IOException, InterruptedException {
        assertThat(cluster.myriad("throttle", "mallory", "--block").output()).contains("mallory is blocked");
        Await.until("the status has the throttle",
                () -> cluster.myriad("status").output().contains("mallory is blocked"));
        assertThat(cluster.myriad("throttle", "mallory", "--undo").output()).contains("No user is throttled");
        assertThat(cluster.myriad("throttle", "mallory", "--undo").exitCode()).isOne();
    }

    @Test
    void opensManyWatchesAtOnce() throws IOException, InterruptedException {
        assertThat(bench("storm", "--watches", "10")).contains("\"name\": \"state of all watches\"",
                "\"name\": \"memory of the server\"").doesNotContain("watches without state");
    }
}
