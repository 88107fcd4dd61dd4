package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code what-if} on dumps. The seeded ones come with the replicas that upstream's control plane has lost. */
@Tag("imports")
class WhatIfTest {
    private static final String PRODUCTION = ImportTest.resource("production.yaml");

    @TempDir
    Path home;
    private Program whatIf;

    @BeforeEach
    void build() throws Exception {
        new MyriadCommand(home).run("build");
        whatIf = new Program(MyriadCommand.checkout().resolve("myriad"), home, MyriadCommand.TRAINING, "what-if",
                "--output=json", "--from")
                .within(TestCluster.PATIENCE).with("MYRIAD_HOME", home.resolve("myriad").toString())
                .with("KUBECONFIG", home.resolve("kubeconfig").toString());
    }

    @AfterEach
    void nothingIsLeft() {
        Await.until("no process is left", TestCluster.PATIENCE, () -> ProcessHandle.allProcesses()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(home.toString())));
        assertThat(home.resolve("myriad/clusters")).isEmptyDirectory();
        assertThat(home.resolve("kubeconfig")).doesNotExist();
    }

    private JsonNode findings(int exitCode, String... arguments) {
        Program.Output output = whatIf.call(arguments);
        assertThat(output.exitCode()).as(output.err() + output.out()).isEqualTo(exitCode);
        return JsonMapper.shared().readTree(output.out());
    }

    @ParameterizedTest
    @CsvSource({"0, --lose, topology.kubernetes.io/zone=a", "1, --drain, pool=old"})
    @Tag("ci")
    void workloadsLoseAsManyReplicasAsUpstream(int seed, String option, String selector) {
        ObjectNode lost = JsonMapper.shared().createObjectNode();
        findings(2, ImportTest.resource("seed-" + seed + ".json.gz"), option, selector).path("workloads")
                .forEach(loss -> lost.set(loss.at("/workload/name").asString(), loss.path("lost")));

        assertThat(lost)
                .isEqualTo(JsonMapper.shared().readTree(Path.of(ImportTest.resource("seed-" + seed + ".lost.json"))));
    }

    @Test
    void aLostNodeKeepsThePodsOfStatefulSets() {
        JsonNode findings = findings(2, PRODUCTION, "--lose", "a", "--report", "<b>.html");

        assertThat(home.resolve("<b>.html")).content()
                .containsSubsequence("--report &lt;b&gt;.html", "Before", "title=\"a in pool old", "After",
                        "title=\"a: not ready", "Pods that stay pending", "<td>statefulset/db</td>")
                .doesNotContain("<b>", "<script", "href=", "src=");

        assertThat(findings.path("workloads").findValuesAsString("name")).containsExactly("db", "orders");
        assertThat(findings.path("pending").findValuesAsString("cause")).singleElement().asString()
                .contains("Terminating");
        assertThat(findings.path("notRecreated").findValuesAsString("kind")).containsExactly("Queue");
    }

    @Test
    void theSuggestedNodesMakeEverythingFit() {
        JsonNode capacity = findings(2, PRODUCTION, "--remove", "pool=old").path("capacity");
        assertThat(capacity.path("nodes")).hasToString("[{\"pool\":\"new\",\"count\":1,\"zones\":{\"eu-1a\":1}}]");
        assertThat(capacity.path("stillPending").asInt()).isZero();

        JsonNode drained = findings(3, PRODUCTION, "--drain", "pool=old", "--add-nodes", "new=1");
        assertThat(drained.path("displacedPods").asInt()).isEqualTo(4);
        assertThat(drained.path("workloads")).isEmpty();
        assertThat(drained.path("standIns").findValuesAsString("name")).containsExactly("orders");
        assertThat(drained.path("unknowns").findValuesAsString("kind")).containsExactly("placeholders");

        assertThat(findings(0, PRODUCTION, "--drain", "pool=old", "--add-nodes", "new=1", "--assume", "placeholders")
                .path("verdict").asString()).isEqualTo("safe");
    }

    @Test
    void reportsPreemptionsAndBlockingBudgets() throws Exception {
        Files.writeString(home.resolve("change.yaml"), """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: db, namespace: shop}
                spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
                ---
                apiVersion: batch/v1
                kind: Job
                metadata: {name: urgent}
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      priorityClassName: system-cluster-critical
                      tolerations: [{operator: Exists}]
                      containers: [{name: app, image: app, resources: {requests: {cpu: 3}}}]
                """);
        JsonNode findings = findings(2, PRODUCTION, "--apply", "change.yaml", "--drain", "a");

        assertThat(findings.path("preempted").findValuesAsString("name")).containsExactly("orders", "report", "web");
        assertThat(findings.at("/blockingBudgets/0/cause").asString())
                .isEqualTo("needs 1 healthy pods and has 1 currently");
    }

    @Test
    void aSelectorThatMatchesNoNodeIsAnError() {
        Program.Output output = whatIf.call(PRODUCTION, "--lose", "zone=eu-9");

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.err())
                .contains("no node has the name or the labels 'zone=eu-9' (pools: new, old; zones: eu-1a)");
    }

    @Test
    void theCopyEndsWithAKilledCommand() throws Exception {
        Path log = home.resolve("log");
        try (Running running = whatIf.start(log, PRODUCTION, "--lose", "a")) {
            Await.until("the copy runs", TestCluster.PATIENCE, () -> Files.readString(log).contains("Applying"));
            TestCluster.signal("KILL", List.of(running.pid()));
            running.end(TestCluster.PATIENCE);
        }
        findings(0, PRODUCTION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Reading", "Starting", "Applying the change"})
    void anInterruptLeavesNothingBehind(String step) throws Exception {
        Path log = home.resolve("log");
        try (Running running = whatIf.start(log, PRODUCTION, "--lose", "a")) {
            Await.until(step, TestCluster.PATIENCE, () -> Files.readString(log).contains(step));
            TestCluster.signal("TERM", List.of(running.pid()));

            assertThat(running.end(TestCluster.PATIENCE)).isIn(130, 143);
        }
        assertThat(Files.readString(log)).doesNotContain("Exception");
    }
}
