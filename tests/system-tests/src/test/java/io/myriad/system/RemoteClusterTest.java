package io.myriad.system;

import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.testing.Await;
import io.myriad.testing.MockProxy;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every command that takes a context reaches a cluster that needs merged kubeconfig files, {@code HTTPS_PROXY},
 * {@code tls-server-name}, and an interactive credential plugin whose first token is rejected.
 */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RemoteClusterTest {
    private static final String PROMPT = "Touch your security key";

    private Path home;
    private TestCluster cluster;
    private MockProxy proxy;
    private Program terminal;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        cluster = TestCluster.create(home, "remote", "--nodes", "2");
        Program kubectl = new Program(Peers.program("kubectl"), home,
                Map.of("KUBECONFIG", home.resolve("kubeconfig").toString()));
        kubectl.run("create", "serviceaccount", "me");
        kubectl.run("create", "clusterrolebinding", "me", "--clusterrole=cluster-admin", "--serviceaccount=default:me");
        kubectl.runWith(
                """
                        apiVersion: v1
                        kind: Pod
                        metadata:
                          name: shop-scheduler
                          labels: {app.kubernetes.io/instance: shop, app.kubernetes.io/component: scheduler, helm.sh/chart: myriad-1}
                        spec:
                          serviceAccountName: me
                          containers:
                          - {name: scheduler, image: busybox, command: [sh, -c, "echo started; sleep 3600"], args: [--management-port=1]}
                        """,
                "create", "-f", "-");
        kubectl.run("wait", "--for=condition=Ready", "pod/shop-scheduler", "--timeout=100s");
        Files.writeString(home.resolve("plugin"), """
                test -t 0 && echo '%s' >&2 || exit 1
                if [ -e "$0.$PPID" ]; then token=%s; else token=revoked; touch "$0.$PPID"; fi
                echo "{apiVersion: client.authentication.k8s.io/v1, kind: ExecCredential, status: {token: $token}}"
                """.formatted(PROMPT, kubectl.run("create", "token", "me").strip()));
        Path clusters = Files.writeString(home.resolve("clusters"),
                """
                        current-context: prod
                        contexts: [{name: prod, context: {cluster: c, user: u}}]
                        clusters:
                        - {name: c, cluster: {server: "https://api.invalid", tls-server-name: localhost, certificate-authority: "%s"}}
                        """
                        .formatted(cluster.directory().resolve("pki/ca.crt")));
        Path users = Files.writeString(home.resolve("users"),
                """
                        users:
                        - name: u
                          user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: sh, args: ["%s"], interactiveMode: Always}}
                        """
                        .formatted(home.resolve("plugin")));
        proxy = new MockProxy(ServerSocketFactory.getDefault(), URI.create(cluster.serverUrls().getFirst()).getPort());
        Map<String, String> variables = new HashMap<>(MyriadCommand.TRAINING);
        variables.putAll(Map.of("MYRIAD", MyriadCommand.checkout().resolve("myriad").toString(), "MYRIAD_HOME",
                home.resolve("myriad").toString(), "KUBECONFIG", clusters + ":" + users, "HTTPS_PROXY",
                "127.0.0.1:" + proxy.port(), "NO_PROXY", "localhost", "SHELL", "/bin/sh"));
        terminal = new Program(Path.of("script"), home, variables, "/dev/null", "--quiet", "--return", "--command");
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
        proxy.close();
    }

    @ParameterizedTest
    @CsvSource({"explain pending --context prod, No pod is pending", "what-if --from prod, 0 pending",
            "bench clean --yes, objects removed"})
    void commandsReadTheCluster(String command, String expected) {
        assertThat(terminal.run("\"$MYRIAD\" " + command)).contains(PROMPT, expected);
    }

    @Test
    void commandsForAReleaseReadPodsLogsAndEvents() throws Exception {
        terminal.run("\"$MYRIAD\" debug collect --release shop bundle.zip");

        try (FileSystem bundle = FileSystems.newFileSystem(home.resolve("bundle.zip"));
                Stream<Path> files = Files.walk(bundle.getPath("/"))) {
            StringBuilder contents = new StringBuilder();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.append(Files.readString(file));
            }
            assertThat(contents).contains("started\n", "Successfully assigned default/shop-scheduler");
        }
    }

    @Test
    void theDashboardRenewsItsCredentialsOnTheTerminal() throws Exception {
        try (Running dashboard = terminal.start(home.resolve("dashboard.log"),
                "exec \"$MYRIAD\" dashboard --context prod --no-browser --port 0")) {
            Await.until("the dashboard has exited, or has prompted twice and printed its link", TestCluster.PATIENCE,
                    () -> !dashboard.isAlive()
                            || (dashboard.output().split(PROMPT, -1).length > 2
                                    && dashboard.output().contains("http://")));
            assertThat(dashboard.isAlive()).as(dashboard.output()).isTrue();
        }
    }
}
