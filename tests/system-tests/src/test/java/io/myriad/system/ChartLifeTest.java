package io.myriad.system;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A release from its installation to its removal, on the real node of {@code tests/upstream/framework/host.sh}, while a client
 * counts its writes. It needs root and Docker, and builds the images of the previous release and of the last commit.
 */
@Tag("peers")
final class ChartLifeTest {
    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final String PREVIOUS_RELEASE = System.getenv().getOrDefault("PREVIOUS_RELEASE", "166ffda6");
    private static final String DASHBOARD = "deployment/myriad-dashboard";
    /** The node's address, and a node port. */
    private static final String ENDPOINT = "10.77.0.1:30443";
    private static final String NAMESPACE = "life";
    private static final List<String> WORKLOADS = List.of("statefulset/myriad-store", "deployment/myriad-apiserver",
            "deployment/myriad-controller", "deployment/myriad-scheduler", "deployment/myriad-hollow-nodes", DASHBOARD);
    private static final String KINDS = "all,configmaps,secrets,serviceaccounts,roles,rolebindings,networkpolicies,pdb,pvc";
    private static final int WRITES = 100;
    private static final int NODES = 10;
    /** Three stores, one process of simulated nodes, and two of each other service. */
    private static final int REPLICAS = 10;

    @TempDir
    Path directory;
    private Program host;
    private Program helm;
    private Program kubectl;
    private Path home;
    private Path kubeconfig;
    private String chart;

    @BeforeEach
    void startNode() {
        assumeTrue(System.getProperty("user.name").equals("root"), "a node needs root");
        assumeTrue(System.getenv("BASE_IMAGE") != null, "there are no base images; run this with .ci/with-docker");
        home = Path
                .of(System.getenv().getOrDefault("HOST_HOME", System.getProperty("user.home") + "/.cache/myriad-host"));
        kubeconfig = home.resolve("data/kubeconfig");
        helm = onHost("helm");
        kubectl = onHost("kubectl");
        host = new Program(MyriadCommand.checkout().resolve("tests/upstream/framework/host.sh"), directory, Map.of())
                .within(LIMIT);
        host.run("start");
        kubectl.run("create", "namespace", NAMESPACE);
    }

    private Program onHost(String program) {
        return new Program(Peers.program(program), directory, Map.of("HOME", directory.toString()), "--kubeconfig",
                kubeconfig.toString(), "--namespace", NAMESPACE).within(LIMIT);
    }

    @AfterEach
    void stopNode() {
        if (host != null) {
            System.out.println(kubectl.call("get", "pods").out());
            host.run("clean");
        }
    }

    @Test
    void losesNoWriteAndLeavesOnlyClaims() throws Exception {
        helm.run("install", "myriad", loadImages(PREVIOUS_RELEASE), "--set", values());
        awaitRollout();
        List<String> released = images();
        chart = loadImages("HEAD");
        Config administrator = administrator();
        AcknowledgedWrites writes = new AcknowledgedWrites(1, List.of(client(administrator)));
        try (writes) {
            step("upgrade", writes, this::upgrade);
            step("rollback to the previous release", writes, () -> rollBackTo(released));
            step("upgrade again", writes, this::upgrade);
            step("finalize", writes, () -> assertThat(myriad("finalize-upgrade")).contains("data format"));
            step("test", writes, () -> assertThat(helm.run("test", "myriad", "--logs"))
                    .contains("✓ A Deployment becomes available"));
            step("wrong values and rollback", writes, this::rollBackWrongValues);
            step("snapshot", writes, () -> myriad("snapshot", "save", "under-load.zip"));
        }
        assertThat(myriad("throttle", "mallory", "--block")).contains("mallory is blocked");
        myriad("snapshot", "save", "all.zip");
        try (KubernetesClient client = client(administrator)) {
            writes.verify(client);
            client.resource(new ConfigMapBuilder().withNewMetadata().withName("later").endMetadata().build()).create();
            myriad("snapshot", "restore", "all.zip");
            writes.verify(client);
            assertThat(client.configMaps().withName("later").get()).isNull();
        }
        awaitDashboard(NODES);
        assertThat(myriad("debug", "collect", "debug.zip")).doesNotContain("could not be read");
        uninstall();

        helm.run("install", "myriad", chart, "--set", values());
        awaitRollout();
        try (KubernetesClient client = client(administrator)) {
            writes.verify(client);
        }
        restoreSnapshotWithOtherKeys();
        uninstall();
        System.out.printf("%d acknowledged writes, none lost%n", writes.count());
    }

    private void restoreSnapshotWithOtherKeys() throws Exception {
        try (InputStream released = ChartLifeTest.class.getResourceAsStream("/released/snapshot.zip")) {
            Files.copy(released, directory.resolve("other.zip"));
        }
        assertThat(myriad("snapshot", "restore", "other.zip", "--restore-credentials"))
                .contains("has the snapshot's keys");
        try (KubernetesClient client = client(administrator())) {
            Web.scale(client, 3);
            Web.awaitAvailable(client, 3);
            awaitDashboard(client.nodes().list().getItems().size());
        }
    }

    /** Builds the images of a commit in a clone, loads them into the node, and returns the chart that names them. */
    private String loadImages(String commit) {
        Path clone = directory.resolve(commit);
        Program git = new Program(Path.of("git"), directory, Map.of());
        git.run("clone", MyriadCommand.checkout().toString(), clone.toString());
        git.run("-C", clone.toString(), "checkout", "--detach", commit);
        new Program(clone.resolve("docker/images"), directory,
                Map.of("PATH", home.resolve("bin") + ":" + System.getenv("PATH"))).within(LIMIT)
                .run("containerd", "/run/myriad-host/containerd.sock");
        return clone.resolve("helm/myriad").toString();
    }

    private static String values() {
        return "dashboard.enabled=true,apiserver.service.type=NodePort,apiserver.service.nodePort=30443,"
                + "apiserver.endpoint=" + ENDPOINT;
    }

    private void upgrade() throws Exception {
        List<String> previous = images();
        helm.run("upgrade", "myriad", chart, "--reset-then-reuse-values");
        awaitRollout();
        assertThat(images()).doesNotContainAnyElementsOf(previous);
        awaitDashboard(NODES);
    }

    private void rollBackTo(List<String> released) {
        helm.run("rollback", "myriad");
        awaitRollout();
        assertThat(images()).isEqualTo(released);
    }

    private void rollBackWrongValues() {
        assertRejected("serviceClusterIPRange=999/9", "is not an IPv4 CIDR");
        assertRejected("image.tag=typo", "No node reports the images");
        assertRejected("store.replicas=1", "cannot be lowered from 3");
        assertRejected("store.persistence.size=1Gi", "volumes do not shrink");
        assertRejected("store.persistence.size=15Gi", "does not allow expansion");

        kubectl.run("patch", "storageclass", "local", "--patch", "{\"allowVolumeExpansion\": true}");
        helm.run("upgrade", "myriad", chart, "--reuse-values", "--set", "store.persistence.size=15Gi");
        Await.until("the claims have grown", LIMIT, () -> kubectl.run("get", "pvc",
                "--selector=app.kubernetes.io/component=store",
                "--output=jsonpath={.items[*].spec.resources.requests.storage}").equals("15Gi 15Gi 15Gi"));

        // Only the API server can tell that this is wrong.
        helm.run("upgrade", "myriad", chart, "--reuse-values", "--set",
                "apiserver.extraFlags={--request-timeout=soon}");
        Await.until("the new API server says what is wrong", LIMIT,
                () -> kubectl.call("logs", "--selector=app.kubernetes.io/component=apiserver").out()
                        .contains("--request-timeout"));
        helm.run("rollback", "myriad");
        awaitRollout();
    }

    private void assertRejected(String value, String message) {
        String history = helm.run("history", "myriad");
        Program.Output upgrade = helm.call("upgrade", "myriad", chart, "--reset-then-reuse-values", "--set", value);
        assertThat(upgrade.err()).contains(message);
        assertThat(helm.run("history", "myriad")).isEqualTo(history);
    }

    private void uninstall() {
        helm.run("uninstall", "myriad");
        List<String> claims = List.of("configmap/kube-root-ca.crt", "persistentvolumeclaim/data-myriad-store-0",
                "persistentvolumeclaim/data-myriad-store-1", "persistentvolumeclaim/data-myriad-store-2",
                "persistentvolumeclaim/myriad-backup", "persistentvolumeclaim/myriad-pki", "serviceaccount/default");
        Await.until("only the claims and the namespace's own objects are left", Duration.ofMinutes(5), () -> {
            List<String> left = kubectl.run("get", KINDS, "--output=name").lines().sorted().toList();
            if (!left.equals(claims)) {
                throw new IllegalStateException(left.toString());
            }
            return true;
        });
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void step(String name, AcknowledgedWrites writes, Step step) throws Exception {
        writes.awaitMore(WRITES);
        writes.takeLongestGap();
        int failures = writes.failures().size();
        step.run();
        writes.awaitMore(WRITES);
        System.out.printf("%s: %d ms without an acknowledged write, %d failed requests%n", name,
                writes.takeLongestGap().toMillis(), writes.failures().size() - failures);
    }

    private void awaitRollout() {
        WORKLOADS.forEach(workload -> kubectl.run("rollout", "status", workload));
    }

    private void awaitDashboard(int nodes) throws Exception {
        ForwardedDashboard.awaitHealthy(kubectl, DASHBOARD, directory.resolve("port-forward.log"), nodes, REPLICAS);
    }

    private List<String> images() {
        return WORKLOADS.stream().map(workload -> kubectl.run("get", workload,
                "--output=jsonpath={.spec.template.spec.containers[0].image}")).toList();
    }

    private String myriad(String... arguments) throws Exception {
        String output = new MyriadCommand(directory).run(Stream.concat(Stream.of(arguments),
                Stream.of("--release", "myriad", "--namespace", NAMESPACE, "--kubeconfig", kubeconfig.toString()))
                .toArray(String[]::new));
        System.out.print(output);
        return output;
    }

    private Config administrator() {
        String encoded = kubectl.run("get", "secret", "myriad-pki", "--output=jsonpath={.data.admin\\.conf}");
        return new ConfigBuilder(Config.fromKubeconfig(new String(Base64.getDecoder().decode(encoded), UTF_8)))
                .withNamespace("default").withMasterUrl("https://" + ENDPOINT).withRequestTimeout(20_000)
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    private static KubernetesClient client(Config config) {
        return new KubernetesClientBuilder().withConfig(config).build();
    }
}
