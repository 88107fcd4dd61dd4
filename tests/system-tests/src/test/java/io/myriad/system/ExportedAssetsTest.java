package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** The exported programs, started as envtest starts them. */
@Tag("packages")
class ExportedAssetsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String TOKEN = "a-token-of-the-test";

    @TempDir
    static Path directory;
    private static Path assets;

    @BeforeAll
    static void export() throws Exception {
        assets = directory.resolve("assets");
        new MyriadCommand(directory).run("export", "assets", assets.toString());
        Files.writeString(directory.resolve("tokens"), TOKEN + ",tester,1,system:masters\n");
    }

    @Test
    void runControllersAndNodesInTheProcessOfTheStore() throws Exception {
        String store = "127.0.0.1:" + FreePorts.one();
        try (Running etcd = etcd(store)) {
            int port = FreePorts.one();
            try (Running apiserver = apiserver(store, port, Map.of("MYRIAD_CONTROLLERS", "*", "MYRIAD_NODES", "1"));
                    KubernetesClient client = client(port)) {
                awaitApi(client, apiserver);
                Await.until("the default service account is there", PATIENCE,
                        () -> client.serviceAccounts().inNamespace("default").withName("default").get() != null);
                Web.create(client, 2);
                Web.awaitAvailable(client, 2);
                assertThat(client.storage().v1().storageClasses().withName("standard").get()).isNotNull();
                assertThat(client.pods().inNamespace("default")
                        .withName(Web.pods(client).getFirst().getMetadata().getName()).getLog())
                        .isNotEmpty();
                assertThat(apiserver.isAlive()).isTrue();
            }
            assertThat(etcd.isAlive()).as("the store is still there when its API server has gone").isTrue();

            int next = FreePorts.one();
            try (Running apiserver = apiserver(store, next, Map.of()); KubernetesClient client = client(next)) {
                awaitApi(client, apiserver);
                assertThat(client.apps().deployments().inNamespace("default").withName("web").get())
                        .as("what the one before has stored").isNotNull();
            }
        }
    }

    @Test
    void takeFlagsAndValuesAsSeparateWordsAndShareAProcess() throws Exception {
        String store = "http://127.0.0.1:" + FreePorts.one();
        int port = FreePorts.one();
        try (Running etcd = new Program(assets.resolve("etcd"), directory, variables(Map.of())).start(
                directory.resolve("words.log"),
                "--data-dir", "words", "--listen-client-urls", store, "--advertise-client-urls", store,
                "--listen-peer-urls", "http://127.0.0.1:" + FreePorts.one())) {
            Await.until("the store serves", PATIENCE, () -> etcd.output().contains("ready to serve client requests"));
            try (Running apiserver = new Program(assets.resolve("kube-apiserver"), directory,
                    variables(Map.of("MYRIAD_CONTROLLERS", "serviceaccount")))
                    .start(directory.resolve("words-apiserver.log"), "--etcd-servers", store, "--bind-address",
                            "127.0.0.1", "--secure-port", Integer.toString(port),
                            "--cert-dir", "words-certificates", "--token-auth-file", "tokens",
                            "--service-cluster-ip-range", "10.0.0.0/24");
                    KubernetesClient client = client(port)) {
                Await.until("the controller has made the default service account", PATIENCE,
                        () -> client.serviceAccounts().inNamespace("default").withName("default").get() != null);
                assertThat(etcd.output()).contains(" apiserver ");
                assertThat(apiserver.output()).isEmpty();
            }
        }
    }

    @Test
    void resolveRelativePathsInTheApiServersWorkingDirectory(@TempDir Path elsewhere) throws Exception {
        String store = "127.0.0.1:" + FreePorts.one();
        int port = FreePorts.one();
        Files.copy(directory.resolve("tokens"), elsewhere.resolve("other-tokens"));
        try (Running _ = etcd(store);
                Running apiserver = new Program(assets.resolve("kube-apiserver"), elsewhere, variables(Map.of())).start(
                        elsewhere.resolve("apiserver.log"), "--etcd-servers=http://" + store,
                        "--bind-address=127.0.0.1", "--secure-port=" + port, "--cert-dir=certificates",
                        "--token-auth-file=other-tokens", "--service-cluster-ip-range=10.0.0.0/24");
                KubernetesClient client = client(port)) {
            awaitApi(client, apiserver);
            assertThat(elsewhere.resolve("certificates")).isNotEmptyDirectory();
        }
    }

    @Test
    void sayWhyAnApiServerDoesNotStart() throws Exception {
        String store = "127.0.0.1:" + FreePorts.one();
        try (Running etcd = etcd(store);
                Running apiserver = apiserver(store, FreePorts.one(), Map.of(), "--no-such-flag=1")) {
            assertThat(apiserver.end(PATIENCE)).isEqualTo(1);
            assertThat(apiserver.output()).contains("--no-such-flag");
            assertThat(etcd.isAlive()).isTrue();
        }
    }

    private static Running etcd(String address) throws IOException, InterruptedException {
        Path data = Files.createTempDirectory(directory, "data");
        Running etcd = new Program(assets.resolve("etcd"), directory, variables(Map.of())).start(
                data.resolveSibling(data.getFileName() + ".log"), "--data-dir=" + data,
                "--listen-client-urls=http://" + address, "--advertise-client-urls=http://" + address,
                "--listen-peer-urls=http://127.0.0.1:" + FreePorts.one(), "--unsafe-no-fsync=true");
        try {
            Await.until("the store serves", PATIENCE, () -> etcd.output().contains("ready to serve client requests"));
            return etcd;
        } catch (AssertionError failure) {
            etcd.close();
            throw new AssertionError(etcd.output(), failure);
        }
    }

    private static Running apiserver(String store, int port, Map<String, String> variables, String... more)
            throws IOException {
        List<String> flags = new ArrayList<>(List.of("--etcd-servers=http://" + store, "--bind-address=127.0.0.1",
                "--secure-port=" + port, "--authorization-mode=RBAC", "--disable-admission-plugins=ServiceAccount",
                "--cert-dir=" + Files.createTempDirectory(directory, "certificates"),
                "--token-auth-file=" + directory.resolve("tokens"), "--service-cluster-ip-range=10.0.0.0/24"));
        flags.addAll(List.of(more));
        return new Program(assets.resolve("kube-apiserver"), directory, variables(variables))
                .start(directory.resolve("apiserver-" + port + ".log"), flags.toArray(String[]::new));
    }

    /** What the programs know of each other is in the directory for temporary files. */
    private static Map<String, String> variables(Map<String, String> more) {
        Map<String, String> variables = new HashMap<>(more);
        variables.put("TMPDIR", directory.toString());
        return variables;
    }

    private static KubernetesClient client(int port) {
        Config config = new ConfigBuilder(Config.empty()).withMasterUrl("https://127.0.0.1:" + port)
                .withOauthToken(TOKEN).withTrustCerts(true).withRequestRetryBackoffLimit(0).build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static void awaitApi(KubernetesClient client, Running apiserver) {
        Await.until("the API server takes objects; it says: " + apiserver.output(), PATIENCE, () -> client
                .configMaps().inNamespace("default").resource(new ConfigMapBuilder().withNewMetadata()
                        .withGenerateName("first-").endMetadata().build())
                .create() != null);
    }
}
