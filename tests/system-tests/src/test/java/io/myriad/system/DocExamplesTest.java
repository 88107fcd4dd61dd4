package io.myriad.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;
import io.myriad.testing.DocExample;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the examples of the pages on simulated nodes and the scheduler as they are written there, and checks what their text
 * promises. An example without a check fails. One that creates a cluster is followed by the rest of its section in that
 * cluster; the others run in a default one.
 */
@Tag("examples")
class DocExamplesTest {
    private static final String CREATE = "./myriad create cluster";
    private static final String CONTAINER = ".status.containerStatuses[0]";

    /** Runs an example and checks its result. */
    private interface Check {
        void of(DocExample example) throws Exception;
    }

    private static ExampleShell shell;
    /** The section whose example has created the cluster, or the command if it is a default one. */
    private static String clusterOf = "";

    /** By a text that only one example contains. */
    private final Map<String, Check> checks = new LinkedHashMap<>();

    @BeforeAll
    static void open(@TempDir Path home) throws Exception {
        shell = new ExampleShell(home);
    }

    @AfterAll
    static void close() throws Exception {
        shell.close();
    }

    @TestFactory
    Stream<DynamicTest> simulatedNodes() throws IOException {
        checkNodes();
        checkClusters();
        checkFailures();
        checkWorkloads();
        return tests("simulated-nodes.md", "simulated-pods.md", "containers.md");
    }

    @TestFactory
    Stream<DynamicTest> scheduler() throws IOException {
        after("# packing.yaml", () -> {
            shell.run("kubectl create deployment spread --image=app --replicas=2");
            shell.awaitFields("pods -l app=spread", "{.items[*].spec.nodeName}", "(\\S+) (?!\\1$)\\S+");
        });
        after("name: packed",
                () -> shell.awaitFields("pods -l app=packed", "{.items[*].spec.nodeName}", "(\\S+)( \\1){5}"));
        after("kind: ResourceSlice", () -> {
            shell.awaitFields("pod training", "{.spec.nodeName} {.status.phase}", "node-0 Running");
            shell.awaitFields("resourceclaim large-gpu", "{.status.allocation.devices.results[*].device}", "gpu-1");
        });
        return tests("scheduler.md");
    }

    @TestFactory
    Stream<DynamicTest> nodePools() throws IOException {
        String zone = ".metadata.labels.topology\\.kubernetes\\.io/zone";
        after("--node-gpus", () -> shell.awaitFields("node node-4",
                "{.status.allocatable.nvidia\\.com/gpu} {" + zone + "} {.metadata.labels.team}", "8 zone-b ml"));
        after("# cluster.yaml", () -> shell.awaitFields("nodes", "{.items[*].metadata.name}",
                "a100-00 a100-01( general-[0-5]){6}"));
        after("--pool gpu", () -> shell.awaitFields("node a100-03", "{.status.capacity.cpu}", "96"));
        after("# pools.yaml",
                () -> shell.awaitFields("resourceslices", "{.items[*].spec.nodeName}", "h100-0 h100-1"));
        after("kind: DeviceClass",
                () -> shell.awaitFields("pod training", "{.spec.nodeName} {.status.phase}", "h100-[01] Running"));
        return tests("node-pools.md");
    }

    @TestFactory
    Stream<DynamicTest> stages() throws IOException {
        after("name: pod-fail", () -> {
            shell.awaitFields("pod victim", "{.status.phase} {.status.reason}", "Failed Chaos");
            shell.awaitFields("pod bystander", "{.status.phase}", "Running");
            shell.run("kubectl delete pod victim bystander --timeout=60s && kubectl delete stage pod-fail");
        });
        after("# stages.yaml", () -> {
            shell.run("kubectl run staged --image=app && kubectl wait pod/staged --for=condition=Ready");
            shell.awaitFields("events", "{.items[*].message}", ".*Started by a stage.*");
            shell.run("kubectl delete pod staged --timeout=60s");
        });
        after("clusterrole stages", () -> shell.await("kubectl auth can-i patch persistentvolumeclaims"
                + " --subresource=status --as=simulator --as-group=myriad:hollow-nodes", "yes\\s*"));
        return tests("stages.md");
    }

    @TestFactory
    Stream<DynamicTest> simulatedMetrics() throws IOException {
        after("kubectl autoscale", () -> shell.await("kubectl top pods -l app=api", "(?s).*300m.*"));
        // The five minutes are not waited for.
        after("cpu=5m", () -> shell.awaitFields("hpa api",
                "{.status.currentMetrics[0].resource.current.averageUtilization} {.status.conditions[*].reason}",
                "5 ScaleDownStabilized.*"));
        after("10m..90m/30m", () -> {
            shell.run("kubectl rollout status deployment api");
            shell.await("kubectl top pods -l app=api --no-headers", "(\\S+ +[1-9][0-9]m +\\S+\\s*)+");
        });
        after("queue_length", () -> shell.awaitFields("deployment worker", "{.spec.replicas}", "3"));
        after("name: hot", () -> shell.await("kubectl top pod hot", "(?s).* 500m .*"));
        return tests("simulated-metrics.md");
    }

    private void checkNodes() {
        after("name: trainer", () -> {
            shell.awaitFields("node trainer", "{.status.allocatable.nvidia\\.com/gpu} {.status.conditions[*].status}",
                    "8 False False False True");
            shell.run("kubectl delete node trainer");
        });
        after("nodes fail node-1", () -> {
            shell.awaitFields("nodes node-1 node-2", "{.items[*].status.conditions[*].status}",
                    "False False False True True False False True");
            shell.run("./myriad nodes recover node-2");
        });
    }

    private void checkClusters() {
        after("# behavior.yaml", () -> {
            shell.run("kubectl create namespace shop && kubectl create job sum --image=app");
            shell.run("kubectl create deployment pay --image=example.com/payment:2.1 --namespace=shop");
            shell.awaitFields("pods -n shop", "{.items[*].metadata.annotations}",
                    ".*fail\":\"oom\".*seconds\":\"60\".*");
            shell.awaitFields("pods", "{.items[*].metadata.annotations}", ".*run-seconds\":\"30\".*");
        });
        after("# tags.yaml", () -> {
            shell.run("kubectl run known --image=shop/payment:2.1 && kubectl run unknown --image=shop/payment:2.2");
            shell.awaitFields("pod known", "{.status.phase}", "Running");
            shell.awaitFields("pod unknown", "{" + CONTAINER + ".state.waiting.reason}", "ImagePullBackOff");
        });
        after("--service-cluster-ip-range=", () -> {
            shell.run("kubectl run dual --image=app");
            shell.awaitFields("pod dual", "{.status.podIPs[*].ip} {.status.hostIPs[*].ip}",
                    "10\\.\\S+ fd00:10:128:\\S+ 10\\.64\\.\\S+ fd00:10:64::\\S+");
        });
        after("--pod-start-delay=5s", () -> {
            shell.awaitFields("node node-0", "{.status.capacity.cpu} {.status.capacity.memory}", "4 16(Gi|777216Ki)");
            shell.run("kubectl run slow --image=app && kubectl wait pod/slow --for=condition=Ready");
            String[] times = shell.run("kubectl get pod slow -o jsonpath='{.status.startTime} {" + CONTAINER
                    + ".state.running.startedAt}'").split(" ");
            assertThat(Duration.between(Instant.parse(times[0]), Instant.parse(times[1])).toSeconds())
                    .isGreaterThanOrEqualTo(5);
        });
    }

    private void checkFailures() {
        checks.put("rollout undo", example -> {
            assertThat(ExampleShell.commands(example).stream().map(command -> shell.call(command).exitCode()))
                    .containsExactly(0, 0, 0, 1, 0, 0);
            shell.awaitFields("pods -l app=web", "{.items[*]" + CONTAINER + ".restartCount}", "0 0 0");
        });
        after("run work",
                () -> shell.awaitFields("pod work", "{.status.phase} {" + CONTAINER + ".state.terminated.exitCode}",
                        "Failed 3"));
        after("run late", () -> shell.awaitFields("pod late", "{.status.phase}", "Running"));
        after("run leak",
                () -> shell.awaitFields("pod leak", "{" + CONTAINER + ".lastState.terminated.reason}", "OOMKilled"));
        after("name: slow", () -> shell.awaitFields("events --field-selector=involvedObject.name=slow",
                "{.items[*].message}", ".*failed startup probe, will be restarted.*"));
        checks.put("run flap", example -> {
            List<String> commands = ExampleShell.commands(example);
            shell.run(commands.getFirst());
            try (Running watch = shell.start(commands.getLast())) {
                Await.until("the endpoint goes and returns", TestCluster.PATIENCE,
                        () -> watch.output().matches("(?s).*true.*false.*true.*"));
            }
        });
        after("run stuck", () -> shell.awaitFields("pod stuck",
                "{" + CONTAINER + ".restartCount} {" + CONTAINER + ".ready} {.metadata.annotations}", "1 true"));
        after("name: sidecar", () -> {
            shell.awaitFields("pod sidecar", "{.status.containerStatuses[*].restartCount}", "0 [1-9]");
            shell.awaitFields("pod migration", "{.status.phase} {.status.initContainerStatuses[0].state}",
                    "Pending .*running.*");
        });
        after("fail=eviction", () -> shell.awaitFields("pods -l app=shop --sort-by=.status.phase",
                "{.items[*].status.phase} {.items[0].status.reason}", "Failed Running Evicted"));
    }

    private void checkWorkloads() {
        checks.put("kubectl logs box", DocExamplesTest::transcript);
        checks.put("kubectl exec shop", DocExamplesTest::transcript);
        checks.put("kubectl exec notes", DocExamplesTest::transcript);
        after("name: parts", () -> shell.awaitFields("job parts", "{.status.completedIndexes} {.status.failedIndexes}",
                "0-2 3"));
        after("kind: PersistentVolumeClaim", () -> {
            shell.awaitFields("pod db", "{.status.phase}", "Running");
            shell.awaitFields("pvc data", "{.status.phase} {.spec.storageClassName}", "Bound standard");
        });
    }

    /** The commands print the lines that the example shows. */
    private static void transcript(DocExample example) {
        List<String> printed = ExampleShell.commands(example).stream().map(shell::call)
                .flatMap(output -> (output.out() + output.err()).lines()).toList();
        assertThat(printed).containsSequence(example.text().lines().filter(line -> !line.startsWith("$ ")).toList());
    }

    /** Adds a check for an example whose commands all succeed. */
    private void after(String text, Runnable check) {
        checks.put(text, example -> {
            if (!createsCluster(example)) {
                ExampleShell.commands(example).forEach(shell::run);
            }
            check.run();
        });
    }

    private static boolean createsCluster(DocExample example) {
        return example.file().isPresent() || example.text().startsWith(CREATE);
    }

    private Stream<DynamicTest> tests(String... pages) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String page : pages) {
            testsOf(page).forEach(tests::add);
        }
        assertThat(tests).as("examples of %s", List.of(pages)).hasSameSizeAs(checks.keySet());
        return tests.stream();
    }

    private Stream<DynamicTest> testsOf(String page) throws IOException {
        return DocExample.of(page).stream()
                .map(example -> DynamicTest.dynamicTest(example.text().lines().findFirst().orElseThrow(), () -> {
                    List<String> keys = checks.keySet().stream().filter(example.text()::contains).toList();
                    assertThat(keys).as("checks for%n%s", example.text()).hasSize(1);
                    prepareCluster(page + example.section(), example);
                    checks.get(keys.getFirst()).of(example);
                }));
    }

    private static void prepareCluster(String section, DocExample example) throws IOException {
        if (createsCluster(example)) {
            if (example.file().isPresent()) {
                shell.save(example.file().orElseThrow().name(), example.text());
            }
            clusterOf = section;
            shell.create(example.file().map(DocExample.File::command).orElse(example.text()));
        } else if (!clusterOf.equals(section) && !clusterOf.equals(CREATE)) {
            clusterOf = CREATE;
            shell.create(CREATE);
        }
    }
}
