package io.myriad.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CertificateSubject;
import io.myriad.certificates.Pem;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Port;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.ProcessIdentity;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.terminal.Terminal;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The whole command against processes that only pretend to be services. The class is long because all its tests share
 * the setup and cleanup of those processes.
 */
@Timeout(180)
final class MyriadTest {
    private static final String OTHER_KUBECONFIG = """
            apiVersion: v1
            kind: Config
            clusters: []
            contexts:
            - name: work
              context:
                cluster: work
                user: me
            users: []
            current-context: work
            """;

    @TempDir
    private Path directory;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Map<String, String> environment = new HashMap<>();
    private Path kubeconfig = Path.of("");
    private Session session = Session.ofProcess();

    @BeforeEach
    void makeSession() throws IOException {
        kubeconfig = Files.writeString(directory.resolve("kubeconfig"), OTHER_KUBECONFIG);
        environment.put("MYRIAD_HOME", directory.resolve("home").toString());
        environment.put("KUBECONFIG", kubeconfig.toString());
        JavaCommand java = new JavaCommand(FakeProcess.program(directory),
                Files.createDirectory(directory.resolve("build")));
        Terminal terminal = new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false,
                false);
        session = new Session(terminal, environment, () -> java, InstantSource.system(), new Random()); // other clusters choose ports too
        Files.createDirectory(directory.resolve("home"));
    }

    @AfterEach
    void leaveNothing() throws IOException {
        myriad("delete", "cluster", "--all");
        assertThat(processes()).as("processes that are left").isEmpty();
    }

    @Test
    void createsUsesStopsStartsAndDeletesACluster() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "3")).as(err()).isZero();

        assertThat(err()).contains("Creating cluster \"myriad\" ...", " ✓ Generating certificates (",
                " ✓ Starting store, API server, controllers, scheduler and 3 nodes (",
                " ✓ Waiting for 3 nodes to be ready (",
                "kubectl get nodes --context myriad-myriad");
        assertThat(Files.readString(kubeconfig)).contains("current-context: myriad-myriad", "name: work");
        assertThat(output("get", "clusters")).isEqualTo("myriad\n");
        assertThat(output("get", "kubeconfig")).contains("server: https://127.0.0.1:", "namespace: default");
        assertThat(output("status")).contains("Cluster myriad: running", "hollow-nodes", "ready", "all-in-one", " MiB");
        assertThat(output("status", "-o", "json")).contains("\"name\": \"apiserver\"", "\"ready\": true",
                "\"supervisorPid\": ");
        assertThat(output("logs", "apiserver")).contains("INFO  apiserver Fake: starts").doesNotContain("store Fake");

        managesTokens();

        ProcessIdentity process = cluster().directory().supervisor().process("all-in-one").orElseThrow();
        assertThat(myriad("stop")).as(err()).isZero();
        assertThat(process.isAlive()).isFalse();
        assertThat(processes()).isEmpty();
        assertThat(output("status")).contains("Cluster myriad: stopped");
        for (String directory : List.of("run", "logs", "data", "pki")) {
            remove(cluster().directory().root().resolve(directory));
        }

        assertThat(myriad("start")).as(err()).isZero();
        assertThat(output("status")).contains("Cluster myriad: running");
        assertThat(myriad("start")).isEqualTo(1);
        assertThat(err()).contains("cluster 'myriad' is already running");

        assertThat(myriad("delete", "cluster")).as(err()).isZero();
        assertThat(directory.resolve("home/clusters")).isEmptyDirectory();
        assertThat(Files.readString(kubeconfig)).doesNotContain("myriad").contains("name: work");
        assertThat(processes()).isEmpty();
    }

    private void managesTokens() throws Exception {
        String join = output("token", "create", "--ttl", "60h", "--print-join-command");
        assertThat(join).matches("kubeadm join 127\\.0\\.0\\.1:\\d+ --token [a-z0-9]{6}\\.[a-z0-9]{16}"
                + " --discovery-token-ca-cert-hash sha256:[0-9a-f]{64}\n");
        assertThat(err()).contains("other machines cannot join");
        String token = join.split(" ")[4];
        assertThat(output("token", "list")).startsWith("TOKEN").contains(token + "   2d ", "authentication,signing");
        assertThat(output("token", "list", "-o", "json")).contains("\"token\": \"" + token + "\"", "\"expires\": ");
        assertThat(output("token", "create", "--ttl", "0", "-o", "json")).contains("\"joinCommand\": \"kubeadm join ")
                .doesNotContain("expires");

        assertThat(myriad("token", "delete", token)).as(err()).isZero();
        assertThat(output("token", "list")).doesNotContain(token).contains("   never ");
        assertThat(complaint("token", "delete", token)).isEqualTo(
                "myriad: there is no token with the id '" + token.substring(0, 6) + "'; see 'myriad token list'\n");
    }

    @Test
    void aCopiedDirectoryIsAClusterOfItsOwn() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        ProcessIdentity original = cluster().directory().supervisor().process("all-in-one").orElseThrow();
        String server = cluster().apiServerUrls().getFirst();
        copy("backup");
        copy("twin");
        Files.createSymbolicLink(directory.resolve("home/clusters/alias"), Path.of("myriad"));

        assertThat(output("status", "--name", "backup")).contains("Cluster backup: stopped");
        assertThat(complaint("get", "kubeconfig", "--name", "backup")).contains("is a copy of 'myriad'");
        assertThat(complaint("restart", "store", "--kill", "--name", "backup")).contains("is not running");
        assertThat(complaint("delete", "cluster", "--name", "alias")).contains("is a link to cluster 'myriad'");
        assertThat(myriad("stop", "--name", "backup")).as(err()).isZero();
        assertThat(myriad("delete", "cluster", "--name", "backup")).as(err()).isZero();
        assertThat(directory.resolve("home/clusters/backup")).doesNotExist();

        assertThat(myriad("start", "--name", "twin")).as(err()).isZero();
        assertThat(output("get", "kubeconfig", "--name", "twin")).contains("myriad-twin").doesNotContain(server);
        assertThat(output("status", "--name", "twin")).contains("Cluster twin: running");
        assertThat(myriad("delete", "cluster", "--name", "twin")).as(err()).isZero();

        assertThat(original.isAlive()).isTrue();
        assertThat(output("status")).contains("Cluster myriad: running");
        assertThat(kubeconfig).content().contains("name: myriad-myriad", server).doesNotContain("twin");
    }

    private void copy(String name) throws Exception {
        assertThat(
                new ProcessBuilder("cp", "-pR", "myriad", name).directory(directory.resolve("home/clusters").toFile())
                        .inheritIO().start().waitFor())
                .isZero();
    }

    @Test
    void readsConfigurationFilesOnceSinceTheyMayBePipes() throws Exception {
        Path pipe = directory.resolve("rules");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).inheritIO().start().waitFor()).isZero();
        Thread writer = Thread.startVirtualThread(() -> {
            try {
                Files.writeString(pipe, "kind: Behavior\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(myriad("create", "cluster", "--nodes", "1", "--behavior", pipe.toString())).as(err()).isZero();

        writer.join();
        assertThat(cluster().directory().behavior()).hasContent("kind: Behavior\n");
    }

    @Test
    void aTypoInAFileOfTheClusterStopsNothing() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "1")).as(err()).isZero();
        ProcessIdentity process = cluster().directory().supervisor().process("all-in-one").orElseThrow();
        String arguments = Files.readString(cluster().directory().arguments());
        Path rules = Files.writeString(cluster().directory().behavior(), "wrong");

        assertThat(complaint("restart", "hollow-nodes")).isEqualTo("myriad: " + rules + ": is wrong\n");
        assertThat(complaint("restart", "store", "--kill")).contains("is wrong");
        assertThat(complaint("scale", "nodes", "2")).contains("is wrong");

        assertThat(process.isAlive()).isTrue();
        assertThat(cluster().directory().arguments()).hasContent(arguments);
        assertThat(cluster().size().nodes()).isOne();
    }

    @Test
    void passesFlagsToServicesWithCopiesOfTheirFiles() throws Exception {
        Path admission = Files.writeString(directory.resolve("admission.yaml"),
                "plugins: [{path: plugins/quota.yaml}]\n");
        Files.writeString(Files.createDirectory(directory.resolve("plugins")).resolve("quota.yaml"),
                "kind: Configuration\n");

        assertThat(myriad("create", "cluster", "--separate", "--nodes", "0", "--schedulers", "0",
                "--apiserver-flag", "admission-control-config-file=" + admission,
                "--apiserver-flag=--service-cluster-ip-range=10.1.2.3/16,fd00::/108",
                "--controller-flag", "--controllers=namespace")).as(err()).isZero();

        Path copy = cluster().directory().root()
                .resolve("files/apiserver/admission-control-config-file/admission.yaml");
        assertThat(Files.getPosixFilePermissions(copy)).hasSize(2);
        assertThat(copy.resolveSibling("plugins/quota.yaml")).hasContent("kind: Configuration\n");
        Path run = cluster().directory().run();
        assertThat(run.resolve("apiserver.command")).content()
                .contains("'--admission-control-config-file=" + copy + "'").doesNotContain("10.96.");
        assertThat(run.resolve("controller.command")).content().contains("'--controllers=namespace'")
                .doesNotContain("bootstrapsigner");
        assertThat(CertificateAuthority.names(
                Pem.readCertificate(cluster().directory().root().resolve("pki/apiserver.crt")), List.of("10.1.0.1")))
                .isTrue();
        assertThat(cluster().directory().bootstrapObjects()).content().contains("10.1.0.10");

        Path state = cluster().directory().state();
        Files.writeString(state, Files.readString(state).replace("=namespace", "=job"));
        assertThat(myriad("restart", "controller")).as(err()).isZero();
        assertThat(run.resolve("controller.command")).content().contains("'--controllers=job'");
    }

    @Test
    void aWrongConfigurationFileLeavesNothingBehind() throws Exception {
        Path policy = Files.writeString(directory.resolve("policy.yaml"), "wrong");
        assertThat(complaint("create", "cluster", "--apiserver-flag", "audit-policy-file=" + policy))
                .isEqualTo("myriad: " + policy + ": is wrong\n");
        assertThat(complaint("create", "cluster", "--apiserver-flag", "audit-policy-file=" + policy + ".old"))
                .isEqualTo("myriad: apiserver: --audit-policy-file: " + policy + ".old: no such file or directory\n");
        Path rules = Files.writeString(directory.resolve("rules.yaml"), "wrong");

        assertThat(complaint("create", "cluster", "--behavior", rules.toString()))
                .isEqualTo("myriad: " + rules + ": is wrong\n");

        assertThat(output("get", "clusters")).isEmpty();
        assertThat(kubeconfig).content().doesNotContain("myriad-myriad");
    }

    @Test
    void startsAProcessPerServiceAndKeepsThemRunning() throws Exception {
        assertThat(myriad("create", "cluster", "--name", "ha", "--stores", "3", "--apiservers", "2", "--controllers",
                "2", "--schedulers", "0",
                "--nodes", "2")).as(err()).isZero();

        assertThat(err()).contains("Starting 3 stores, 2 API servers, 2 controller replicas and 2 nodes");
        Cluster cluster = session.clusters().load("ha").cluster();
        ProcessIdentity store = cluster.directory().supervisor().process("store-2").orElseThrow();
        store.kill();
        Await.until("store-2 runs again",
                () -> cluster.directory().supervisor().process("store-2").filter(now -> !now.equals(store))
                        .isPresent());
        assertThat(output("status", "--name", "ha")).contains("store-2 (pid " + store.pid() + ")",
                "killed by signal KILL");

        assertThat(myriad("restart", "apiserver-1", "--name", "ha", "--kill")).as(err()).isZero();
        assertThat(myriad("restart", "store-1", "--name", "ha", "--graceful")).as(err()).isZero();
        assertThat(output("status", "--name", "ha")).contains("kill requested", "restart requested");
        assertThat(myriad("restart", "scheduler", "--name", "ha")).isEqualTo(1);
        assertThat(err())
                .contains("cluster 'ha' has no service 'scheduler'; it has: store-1, store-2, store-3, apiserver-1");

        assertThat(myriad("scale", "nodes", "0", "--name", "ha")).as(err()).isZero();
        assertThat(cluster.directory().supervisor().process("hollow-nodes")).as("for Nodes that others create")
                .isPresent();
        assertThat(myriad("scale", "nodes", "4", "--name", "ha")).as(err()).isZero();
        assertThat(Files.readAllLines(cluster.directory().root().resolve("fake-nodes"))).hasSize(4);
    }

    @Test
    void rejectsAWrongFlagOfThePoolBeforeAnythingIsCreated() throws Exception {
        assertThat(complaint("create", "cluster", "--node-memory", "64GB"))
                .startsWith("myriad: --node-memory: resources.memory: '64GB' is not valid");
        assertThat(complaint("create", "cluster", "--node-label", "a=b,c"))
                .startsWith("myriad: --node-label: 'c' is not");
        assertThat(complaint("create", "cluster", "--node-taint", "a=b")).contains("must be KEY=VALUE:EFFECT");
        assertThat(complaint("create", "cluster", "--zones", "0")).startsWith("myriad: --zones: zones: '0' is not");
        assertThat(output("get", "clusters")).isEmpty();
    }

    @Test
    void scalesAndRestartsWithinTheOneProcess() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "2")).as(err()).isZero();
        ProcessIdentity process = cluster().directory().supervisor().process("all-in-one").orElseThrow();

        assertThat(myriad("scale", "nodes", "5")).as(err()).isZero();
        assertThat(Files.readAllLines(cluster().directory().root().resolve("fake-nodes"))).hasSize(5);
        Files.write(cluster().directory().root().resolve("fake-nodes"), List.of("node-0"));
        assertThat(myriad("scale", "nodes", "5")).as("deleted nodes come back: " + err()).isZero();
        assertThat(myriad("scale", "nodes", "1")).as(err()).isZero();
        assertThat(Files.readAllLines(cluster().directory().root().resolve("fake-nodes"))).containsExactly("node-0");
        assertThat(myriad("restart", "apiserver", "--wait", "5m")).as(err()).isZero();
        assertThat(process.isAlive()).as("the other services went on").isTrue();
        assertThat(output("logs", "apiserver").split("starts", -1)).as("was started twice").hasSize(3);

        assertThat(myriad("restart", "store", "--kill")).as(err()).isZero();
        assertThat(process.isAlive()).isFalse();
        assertThat(err()).contains("Restarting store and everything else in all-in-one");
        ProcessIdentity again = cluster().directory().supervisor().process("all-in-one").orElseThrow();
        Files.writeString(kubeconfig, Files.readString(kubeconfig).replace("current-context: myriad-myriad",
                "current-context: work"));
        assertThat(myriad("scale", "nodes", "1000", "--wait", "60s")).as(err()).isZero();
        assertThat(again.isAlive()).as("also with many more nodes the services go on").isTrue();
        assertThat(err()).contains("The services keep the settings of a small cluster.");
        assertThat(Files.readString(kubeconfig)).contains("current-context: work");
        assertThat(Files.readAllLines(cluster().directory().root().resolve("fake-nodes"))).hasSize(1000);
    }

    @Test
    void createAndStartWarnOfFeatureGatesWithoutEffect() throws Exception {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), """
                apiVersion: config.myriad.io/v1alpha1
                kind: Cluster
                extraFlags: {store: [feature-gates=StopGRPCServiceOnDefrag=true]}""");
        String[] warnings = {"Warning: the feature gate StopGRPCServiceOnDefrag has no effect",
                "Warning: the feature gate NativeHistograms has no effect"};

        assertThat(myriad("create", "cluster", "--nodes", "0", "--config", file.toString(), "--apiserver-flag",
                "feature-gates=NativeHistograms=true,HPAScaleToZero=false")).as(err()).isZero();
        assertThat(err()).contains(warnings).doesNotContain("HPAScaleToZero");
        assertThat(myriad("stop")).as(err()).isZero();
        assertThat(myriad("start")).as(err()).isZero();
        assertThat(err()).contains(warnings);
    }

    @Test
    void saysWhichClusterAndPoolACommandActsOn() throws Exception {
        Path pools = Files.writeString(directory.resolve("pools.yaml"),
                "apiVersion: config.myriad.io/v1alpha1\nkind: NodePools\npools: [{name: gpu, count: 0}]");
        session.clusters().create(ClusterSettings.resolve(Map.of(), Map.of(), Optional.empty())
                .with(ExtraFlags.NONE.plus("hollow-nodes", new ExtraFlags.Flag("cpu", "4"))), kubeconfig,
                session.random());
        assertThat(myriad("create", "cluster", "--name", "ha", "--nodes", "0", "--pools", pools.toString(),
                "--node-memory", "16")).as(err()).isZero();
        assertThat(err()).contains("Warning: each node of pool 'default' has only 16 bytes of memory",
                "apply only to the pool default", "need --name ha");

        assertThat(complaint("scale", "nodes", "3")).contains("kubectl uses \"ha\"", "running one with --name: ha");
        assertThat(complaint("scale", "nodes", "3", "--name", "myriad")).doesNotContain("kubectl uses");
        assertThat(myriad("scale", "nodes", "0", "--name", "ha")).as(err()).isZero();
        assertThat(err()).contains("Choose another with --pool: gpu", "only 16 bytes");
        assertThat(complaint("start", "--name", "ha")).contains("see 'myriad status --name ha'");
        assertThat(complaint("delete", "cluster", "--name", "ha", "--all")).contains("either names or --all");
        assertThat(complaint("delete", "clusters", "ha", "--all")).contains("either names or --all");
        assertThat(complaint("nodes", "recover")).contains("or --all");
        assertThat(complaint("nodes", "recover", "node-0", "--all")).contains("or --all");
        assertThat(complaint("nodes", "fail")).contains("-l SELECTOR");

        Files.writeString(kubeconfig, "a: [");
        assertThat(output("get", "pools")).contains("cpu=4,memory=256Gi,pods=110");
        assertThat(output("get", "clusters")).isEqualTo("ha\nmyriad\n");
        assertThat(output("get", "clusters", "-o", "wide")).containsPattern("ha +running.*\nmyriad +stopped");
    }

    @Test
    void aRollingRestartProtectsTheQuorum() throws Exception {
        // With this many nodes, the processes also start in stages.
        assertThat(myriad("create", "cluster", "--stores", "3", "--controllers", "0", "--schedulers", "0", "--nodes",
                "201")).as(err()).isZero();
        Path data = Files.createDirectories(cluster().directory().data());
        Path unready = Files.writeString(data.resolve("store-3.unready"),
                "{components: {store: {details: {snapshot: received 1.2 of 2.6 GiB}}}}");
        assertThat(output("status")).contains("store-3 is not ready: snapshot: received 1.2 of 2.6 GiB");
        assertThat(myriad("restart", "--rolling", "--wait", "1s")).isOne();
        assertThat(err()).contains("received 1.2 of 2.6 GiB", "Not restarted: store-1, store-2, store-3");
        assertThat(cluster().directory().supervisor().exits()).isEmpty();
        assertThat(myriad("restart", "store-2")).as(err()).isZero();
        assertThat(err()).contains("Warning: restarting store-2 interrupts all writes");
        Files.delete(unready);
        err.reset();

        assertThat(myriad("restart", "--rolling")).as(err()).isZero();
        assertThat(err()).containsSubsequence("✓ Restarting store-2", "✓ Restarting store-3",
                "✓ Restarting store-1 (leader)", "interrupts the API", "✓ Restarting apiserver",
                "✓ Restarting hollow-nodes").doesNotContain("interrupts all writes");
    }

    @Test
    void aRestartRenewsCertificatesButReplacesNoAuthority() throws Exception {
        Session today = session;
        session = new Session(today.terminal(), environment, today.java(),
                InstantSource.offset(today.clock(), Duration.ofDays(-355)), today.random());
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        session = today;
        Files.writeString(kubeconfig, Files.readString(kubeconfig).replace("context: myriad-myriad", "context: work"));
        assertThat(output("status")).contains("expires at", "restart --rolling");

        assertThat(myriad("restart", "--rolling")).as(err()).isZero();

        assertThat(output("status")).doesNotContain("expires at");
        Pki pki = cluster().directory().pki();
        assertThat(Files.readString(kubeconfig)).contains("current-context: work",
                Base64.getEncoder().encodeToString(Files.readAllBytes(pki.certificate(Pki.Identity.ADMIN))));

        Files.delete(pki.directory().resolve("ca.key"));
        assertThat(complaint("restart", "--rolling")).contains("ca.key is missing");
        assertThat(complaint("restart", "scheduler")).contains("ca.key is missing");
        assertThat(pki.directory().resolve("ca.key")).doesNotExist();
    }

    @Test
    void issuesAKubeconfigForAUser() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        String user = "#jane: \"d\u00f6e\", CN=x";
        Instant start = Instant.now();

        List<Path> issued = List.of(Files.writeString(directory.resolve("jane"), output("get", "kubeconfig", "--user",
                user, "--group", "a", "--group", "\\b", "--ttl", "8h", "--server", "https://localhost:1")));

        assertThat(UserKubeconfig.context(issued, "").name()).isEqualTo(user + "@myriad-myriad");
        assertThat(Files.readString(issued.getFirst())).contains("server: https://localhost:1");
        X509Certificate certificate = Pem.readCertificate(Files.write(directory.resolve("jane.crt"), Base64.getDecoder()
                .decode(Files.readString(issued.getFirst()).replaceFirst("(?s).*client-certificate-data: (\\S+).*",
                        "$1"))));
        certificate.verify(
                Pem.readCertificate(cluster().directory().pki().certificate(Pki.Authority.CLUSTER)).getPublicKey());
        assertThat(CertificateSubject.of(certificate)).isEqualTo(new CertificateSubject(user, List.of("a", "\\b"), ""));
        assertThat(certificate.getNotAfter().toInstant().minus(Duration.ofHours(8))).isBetween(start.minusSeconds(1),
                Instant.now());
        assertThat(complaint("get", "kubeconfig", "--group", "a")).contains("--group needs --user");
        assertThat(complaint("get", "kubeconfig", "--user", "")).contains("--user", "1 to 64 characters");
        assertThat(complaint("get", "kubeconfig", "--user", "a", "--ttl", "30d")).contains("--ttl", "720h");
    }

    @Test
    void restartStartsTheNewBuild() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        ProcessIdentity process = cluster().directory().supervisor().process("all-in-one").orElseThrow();
        JavaCommand next = new JavaCommand(session.java().get().java(),
                Files.createDirectory(directory.resolve("next-build")));
        session = new Session(session.terminal(), environment, () -> next, session.clock(), session.random());

        assertThat(myriad("restart", "apiserver")).as(err()).isZero();

        assertThat(err()).contains("Restarting apiserver and everything else in all-in-one with the new build");
        assertThat(process.isAlive()).isFalse();
        assertThat(cluster().directory().supervisor().isDefinedWith("all-in-one", next.flagsFile())).isTrue();
    }

    @Test
    void anInterruptedCommandLeavesNothingInTheWay() throws Exception {
        interrupt(List.of("create", "cluster"), () -> Files.exists(directory.resolve("home/clusters/myriad/run")));
        assertThat(err()).doesNotContain("myriad: ");
        assertThat(directory.resolve("home/clusters")).isEmptyDirectory();
        assertThat(directory.resolve("kubeconfig.lock")).doesNotExist();
        assertThat(processes()).isEmpty();
        assertThat(myriad("create", "cluster")).as(err()).isZero();

        assertThat(myriad("stop")).as(err()).isZero();
        interrupt(List.of("start"), () -> cluster().directory().supervisor().isAnythingAlive());
        if (myriad("start") != 0) {
            assertThat(err()).contains("is already running");
        }
        assertThat(output("status")).contains("Cluster myriad: running");
    }

    private void interrupt(List<String> arguments, Callable<Boolean> moment) throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        Thread command = Thread.ofPlatform().start(() -> {
            myriad(arguments.toArray(String[]::new));
            ended.countDown();
        });
        Await.until("the moment", moment);
        Myriad.interrupt(command, ended);
        command.join();
    }

    @Test
    void whatAnInterruptedCreationLeftIsDeletedOrReplaced() throws Exception {
        Path remnant = directory.resolve("home/clusters/myriad");
        Files.createDirectories(remnant.resolve("pki/etcd"));
        assertThat(myriad("delete", "cluster")).as(err()).isZero();
        assertThat(remnant).doesNotExist();

        Files.createDirectories(remnant.resolve("run"));
        Files.writeString(remnant.resolve("cluster.yaml"), "");
        assertThat(myriad("delete", "cluster")).as("a state that cannot be read: " + err()).isZero();
        assertThat(remnant).doesNotExist();

        Files.createDirectories(remnant.resolve("pki/etcd"));
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        assertThat(output("status")).contains("Cluster myriad: running");
    }

    @Test
    void aKubeconfigThatCannotBeChangedIsNoticedFirst() throws Exception {
        Files.writeString(kubeconfig, "a: [");
        assertThat(complaint("create", "cluster")).isEqualTo(
                "myriad: " + kubeconfig + " is not a kubeconfig file; it was not changed\n");
        Path file = Files.writeString(directory.resolve("file"), "");
        assertThat(complaint("create", "cluster", "--kubeconfig", file.resolve("config").toString()))
                .startsWith("myriad: cannot update the kubeconfig: " + file + ": ")
                .endsWith(". Use another file with --kubeconfig FILE\n").doesNotContain("Exception");
        assertThat(directory.resolve("home/clusters")).doesNotExist();
    }

    @Test
    void deletesAClusterWhateverTheKubeconfigHolds() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        Files.writeString(kubeconfig, "a: [");

        assertThat(myriad("delete", "cluster")).as(err()).isZero();

        assertThat(err()).contains("Cannot remove \"myriad-myriad\" from " + kubeconfig,
                "kubectl config delete-context myriad-myriad");
        assertThat(processes()).isEmpty();
        assertThat(directory.resolve("home/clusters")).isEmptyDirectory();
    }

    @Test
    void readsAKubeconfigThatPowerShellHasWritten() throws Exception {
        Files.write(kubeconfig, ("\uFEFF" + OTHER_KUBECONFIG.replace("\n", "\r\n")).getBytes(UTF_16LE));

        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        assertThat(Files.readString(kubeconfig)).contains("name: work", "name: myriad-myriad");
        assertThat(myriad("delete", "cluster")).as(err()).isZero();
        assertThat(Files.readString(kubeconfig)).contains("name: work").doesNotContain("myriad");
    }

    @Test
    void knowsWhatUsersOfKindType() throws Exception {
        assertThat(output("--version")).isEqualTo(output("version"));
        assertThat(output("help", "delete", "cluster")).isEqualTo(output("delete", "cluster", "--help"))
                .contains("Examples:", "myriad delete cluster --name ha");
        assertThat(complaint("help", "delete", "node"))
                .isEqualTo("myriad: unknown command 'node' (see 'myriad delete --help')\n");
        assertThat(complaint("delete", "clusters")).isEqualTo("myriad: specify the names of the clusters, or --all\n");
        assertThat(complaint("delete", "clusters", "one", "two")).isEqualTo("myriad: cluster 'one' not found\n");
        assertThat(complaint("delete", "clusters", "../x")).startsWith("myriad: NAME: '../x' is not valid");
        assertThat(myriad("delete", "clusters", "--all")).isZero();
    }

    @Test
    void changesNothingWhereThereIsAClusterAlready() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        ProcessIdentity process = cluster().directory().supervisor().process("all-in-one").orElseThrow();
        String before = Files.readString(kubeconfig);

        assertThat(myriad("create", "cluster", "--nodes", "7")).isEqualTo(1);

        assertThat(err()).endsWith(
                "myriad: cluster 'myriad' already exists. Choose another name with --name NAME, or delete it: "
                        + "myriad delete cluster --name myriad\n");
        assertThat(process.isAlive()).isTrue();
        assertThat(cluster().size().nodes()).isZero();
        assertThat(Files.readString(kubeconfig)).isEqualTo(before);
    }

    @Test
    void leavesNothingBehindWhenAServiceDies() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "13")).isEqualTo(1);

        assertThat(err()).contains(" ✗ ", "myriad: all-in-one exited: exit code 3\nLast lines of all-in-one.log:",
                "Fake: thirteen is too much");
        assertThat(directory.resolve("home/clusters")).isEmptyDirectory();
        assertThat(Files.readString(kubeconfig)).isEqualTo(OTHER_KUBECONFIG);
        assertThat(processes()).isEmpty();
    }

    @Test
    void leavesNothingBehindAfterACrashOfTheSupervisor() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "1", "--separate")).as(err()).isZero();
        cluster().directory().supervisor().supervisor().orElseThrow().kill();
        Await.until("it is gone", () -> cluster().directory().supervisor().supervisor().isEmpty());
        assertThat(output("status")).contains("The supervisor is not running");

        assertThat(myriad("stop")).as(err()).isZero();

        assertThat(processes()).isEmpty();
    }

    @Test
    void namesThePortThatIsInUse() throws Exception {
        assertThat(myriad("create", "cluster", "--nodes", "0")).as(err()).isZero();
        assertThat(myriad("stop")).as(err()).isZero();
        int port = cluster().port(cluster().component("apiserver").orElseThrow(), Port.SECURE);

        try (ServerSocket stranger = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(myriad("start")).isEqualTo(1);
        }

        assertThat(err()).endsWith("myriad: port apiserver/secure " + port + " of cluster 'myriad' is in use by another"
                + " program; stop that program, and start the cluster again\n");
    }

    @Test
    void saysInOneLineWhatIsWrong() {
        assertThat(complaint("create", "cluster", "--nodez", "3"))
                .isEqualTo(
                        "myriad: unknown flag '--nodez'; did you mean '--nodes'? (see 'myriad create cluster --help')\n");
        assertThat(complaint("create", "cluster", "--nodes", "x"))
                .isEqualTo("myriad: --nodes: 'x' is not valid: must be a number from 0 to 100000\n");
        assertThat(complaint("create", "clusters"))
                .isEqualTo(
                        "myriad: unknown command 'clusters'; did you mean 'cluster'? (see 'myriad create --help')\n");
        assertThat(complaint("kubect", "get", "pods"))
                .isEqualTo("myriad: unknown command 'kubect'; did you mean 'kubectl'? (see 'myriad --help')\n");
        assertThat(complaint("craete", "cluster")).contains("did you mean 'create'?");
        assertThat(complaint("help", "statsu")).contains("did you mean 'status'?");
        assertThat(complaint("get", "secrets"))
                .isEqualTo("myriad: unknown command 'secrets' (see 'myriad get --help')\n");
        assertThat(complaint("stop", "ha"))
                .isEqualTo("myriad: unexpected argument 'ha'; did you mean '--name ha'? (see 'myriad stop --help')\n");
        assertThat(complaint("create", "cluster", "--scheduling", directory.toString()))
                .isEqualTo("myriad: " + directory + ": is a directory\n");
        assertThat(complaint("scale", "nodes")).startsWith("myriad: Missing required parameter: 'N'");
        assertThat(complaint("status", "-o", "xml")).contains("'xml'");
        assertThat(complaint("start", "--wait", "soon")).startsWith("myriad: --wait: 'soon' is not valid");
        assertThat(complaint("stop"))
                .isEqualTo("myriad: cluster 'myriad' not found. Create it with: myriad create cluster --name myriad\n");
        assertThat(complaint("restart", "store", "--kill", "--graceful")).contains("mutually exclusive");
        assertThat(complaint("restart")).contains("either a COMPONENT");
        assertThat(complaint("restart", "store", "--rolling")).contains("either a COMPONENT");
        assertThat(complaint("restart", "--rolling", "--kill")).contains("cannot be combined");
        assertThat(complaint("restart", "--rolling", "--wait", "0s")).contains("longer than 0s");
        assertThat(complaint("restart", "store", "--wait", "soon")).contains("--wait", "must be a duration");
        assertThat(complaint("create", "cluster", "--listen", "198.51.100.1")).startsWith(
                "myriad: the API server cannot listen on 198.51.100.1: this machine has the addresses ");
        assertThat(complaint("token", "create"))
                .isEqualTo("myriad: cluster 'myriad' not found. Create it with: myriad create cluster --name myriad\n");
        assertThat(complaint("token", "create", "--ttl", "soon")).startsWith("myriad: --ttl: 'soon' is not valid: ");
        assertThat(complaint("token", "delete", "ABCDEF")).startsWith("myriad: 'ABCDEF' is not a token: must be an id");
        assertThat(complaint("bench", "lease", "--rate", "0"))
                .isEqualTo("myriad: --rate: '0' is not a number from 1 to 20000\n");
        assertThat(complaint("bench", "list", "--kubeconfig", "/none")).startsWith("myriad: /none does not exist");
        assertThat(complaint("bench", "day", "--kwok", "kwok")).contains("--kwok needs --compare");
        assertThat(complaint("bench", "day", "--compare", "--nodes", "1")).contains("need at least --nodes 19");
        assertThat(complaint("bench", "upgrade", "--command", "true")).contains("--command needs --kubeconfig");
        assertThat(complaint("bench", "upgrade", "--kill", "--pods", "0")).contains("--pods must be at least 1");
        assertThat(complaint("bench", "upgrade", "--total", "9", "--pods", "0")).contains("--pods must be at least 1");
        assertThat(complaint("bench", "upgrade", "--total", "9", "--compare")).contains("--total", "--compare");
        assertThat(complaint("bench", "upgrade", "--nodes", "1")).contains("need at least --nodes 10");
        assertThat(complaint("bench", "compare", "--etcd", "/none")).contains("--etcd FILE");
        assertThat(complaint("bench", "compare", "churn"))
                .isEqualTo(
                        "myriad: loads that can be compared: list, kubectl, node, label, lease, watch, storm; or custom or rollout alone\n");
        assertThat(complaint("bench", "compare", "rollout", "list")).contains("or rollout alone");
        assertThat(complaint("bench", "compare", "--separate")).contains("--separate applies only to");
        assertThat(complaint("bench", "compare", "--objects", "5")).contains("--objects applies only to");
        assertThat(complaint("bench", "compare", "custom", "--pods", "5")).contains("--pods does not apply");
        assertThat(complaint("bench", "compare", "custom", "--shape", "bare")).contains("--shape applies only to");
        assertThat(complaint("bench", "compare", "rollout", "--shape", "big"))
                .isEqualTo("myriad: --shape: 'big' is not minimal, production or company\n");
        assertThat(complaint("bench", "compare", "rollout", "--pods", "5")).contains("--pods does not apply");
        assertThat(complaint("bench", "compare", "rollout", "--timeout", "soon")).contains("is not a duration");
        assertThat(complaint("bench", "compare", "rollout", "--nodes", "90"))
                .isEqualTo("myriad: 10000 pods need at least --nodes 91\n");
        assertThat(complaint("bench", "compare", "rollout", "--chart", "/none/a.svg"))
                .isEqualTo("myriad: --chart: cannot write /none/a.svg\n");
        assertThat(complaint("completion", "tcsh"))
                .isEqualTo("myriad: unsupported shell 'tcsh'; supported shells: bash, zsh, fish\n");
    }

    @Test
    void completesInThreeShells() throws Exception {
        assertThat(output("completion", "bash")).contains("complete -F _complete_myriad", "create");
        assertThat(output("completion", "zsh")).startsWith("#compdef myriad");
        assertThat(output("completion", "fish"))
                .contains("complete -c myriad -n '__fish_use_subcommand' -a create -d 'Create a cluster.'",
                        "and __fish_seen_subcommand_from cluster' -l nodes -x -d 'number of simulated nodes")
                .doesNotContain("train");
    }

    @Test
    void writesLaunchersForOtherTools() throws Exception {
        Path assets = directory.resolve("it's assets");

        Path kubectl = Files.createSymbolicLink(directory.resolve("kubectl"), Path.of("/bin/sh"));
        environment.put("PATH", directory.toString());
        Path real = Files.writeString(directory.resolve("etcd"), "the real one");
        Files.createSymbolicLink(Files.createDirectories(assets).resolve("etcd"), real);

        assertThat(myriad("export", "assets", assets.toString())).as(err()).isZero();

        assertThat(Files.readSymbolicLink(assets.resolve("kubectl"))).isEqualTo(kubectl);
        assertThat(real).hasContent("the real one");
        assertThat(assets.resolve("etcd")).isExecutable().content()
                .contains("io.myriad.store.StoreApplication' \"$@\"").contains("${MYRIAD_JVM_FLAGS-");
        assertThat(assets.resolve("kube-apiserver")).isExecutable().content()
                .contains("io.myriad.apiserver.ApiserverApplication' '--management-port=0' \"$@\"");
    }

    @Test
    void theManualPageHasEveryCommandThatTheHelpHas() {
        assertThat(myriad("man")).isZero();
        assertThat(out.toString(UTF_8)).startsWith(".TH MYRIAD 1")
                .contains(".SS \\&myriad snapshot save FILE\n", ".B \\&\\-\\-from\\-snapshot FILE\n")
                .doesNotContain("myriad train");
    }

    @Test
    void writesCertificatesForOthers() {
        Path certificates = directory.resolve("certificates");

        assertThat(myriad("certificates", certificates.toString(), "--server", "https://apiserver:6443", "--host",
                "store-1", "--host", "apiserver"))
                .as(err()).isZero();

        assertThat(certificates.resolve("admin.conf")).content().contains("server: https://apiserver:6443");
        assertThat(certificates.resolve("etcd/server.crt")).exists();
        assertThat(complaint("certificates", certificates.toString(), "--server", "https://a\n    proxy-url: b"))
                .startsWith("myriad: --server: 'https://a\\x0a    proxy-url: b' is not valid");
        assertThat(certificates.resolve(BootstrapObjects.FILE)).content().contains("server: https://apiserver:6443");
    }

    @Test
    void tellsNodesTheEndpointThatTheyReach() throws Exception {
        String[] command = {"certificates", directory.resolve("certificates").toString(), "--server",
                "https://apiserver:6443", "--endpoint", ""};
        assertThat(myriad(command)).as(err()).isZero();
        command[5] = "192.0.2.10:6444";
        assertThat(myriad(command)).as(err()).isZero();

        assertThat(directory.resolve("certificates/" + BootstrapObjects.FILE)).content()
                .contains("server: https://192.0.2.10:6444").doesNotContain("apiserver:6443");
        assertThat(CertificateAuthority.names(Pem.readCertificate(directory.resolve("certificates/apiserver.crt")),
                List.of("192.0.2.10"))).isTrue();
        for (String wrong : List.of("192.0.2.10", "api_example:6443", "[2001:db8::1]:6443", "0.0.0.0:6443",
                "192.0.2.10:65536")) {
            command[5] = wrong;
            assertThat(complaint(command)).isEqualTo("myriad: --endpoint: '" + wrong
                    + "' is not valid: must be an IPv4 address or a DNS name, and a port, such as 192.0.2.10:6443\n");
        }
    }

    private static void remove(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private int myriad(String... arguments) {
        return Myriad.run(session, arguments);
    }

    private String output(String... arguments) {
        out.reset();
        assertThat(myriad(arguments)).as(err()).isZero();
        return out.toString(UTF_8);
    }

    private String complaint(String... arguments) {
        err.reset();
        assertThat(myriad(arguments)).isEqualTo(1);
        return err();
    }

    private String err() {
        return err.toString(UTF_8);
    }

    private Cluster cluster() throws IOException {
        return session.clusters().load("myriad").cluster();
    }

    /** Everything that runs with this test's directory among its arguments. */
    private List<String> processes() {
        return ProcessHandle.allProcesses().map(ProcessHandle::info)
                .filter(info -> info.arguments().stream().flatMap(Stream::of)
                        .anyMatch(argument -> argument.contains(directory.toString())))
                .flatMap(info -> info.commandLine().stream()).toList();
    }
}
