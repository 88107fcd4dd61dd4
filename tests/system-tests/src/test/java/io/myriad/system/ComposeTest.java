package io.myriad.system;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.containers.wait.strategy.Wait;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * docker-compose.yml, built and started in a fresh clone that only its owner can read. Skipped without a Docker daemon,
 * or unless BASE_IMAGE and BUILD_IMAGE are set; {@code .ci/with-docker} provides all three, and BusyBox.
 */
@Tag("containers")
class ComposeTest {
    private static final int NODES = 3;
    private static final int API_PORT = 6443;
    private static final int SOCKET_SECONDS = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(20);
    /** How long docker/rolling-update allows a service to start. */
    private static final Duration START_PERIOD = Duration.ofMinutes(5);
    private static final String PROJECT = "com.docker.compose.project";
    private static final String BASE_IMAGE = "myriad-base-busybox";
    /**
     * Leaves the images only these commands, in BusyBox's versions. Before adding one, try its options with uutils too,
     * whose {@code install}, for example, rejects an owner without an account.
     */
    private static final String BASE_DOCKERFILE = """
            FROM %s
            COPY busybox /opt/
            RUN cd /usr/local/bin && ln -s "$(command -v java)" "$(command -v bash)" . && ln -sf /opt/busybox /bin/sh \\
              && for name in base64 cat chmod chown cmp cp dirname find head mkdir mktemp mv rm sed sh sleep stat; \\
                do ln -s /opt/busybox $name; done
            ENV PATH=/usr/local/bin
            """.formatted(System.getenv("BASE_IMAGE"));

    /** The host ports by variable. Docker restarts the containers of an interrupted run, which then hold their ports. */
    private static final Map<String, String> PORTS = Stream
            .of("APISERVER_PORT", "APISERVER_2_PORT", "DASHBOARD_PORT", "PROMETHEUS_PORT", "GRAFANA_PORT")
            .collect(Collectors.toMap(name -> name, _ -> Integer.toString(FreePorts.one())));

    private static Path file;

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireDaemonAndImages(@TempDir Path work) throws Exception {
        // Asked with a limit, and before Testcontainers is: without a daemon, or without its helper images, that waits for minutes.
        assumeTrue(succeeds("docker", "version", "--format", "{{.Server.Version}}"),
                "no daemon of Docker's answers");
        assumeTrue(succeeds("docker", "compose", "version"), "there is no docker compose");
        assumeTrue(System.getenv("BASE_IMAGE") != null && System.getenv("BUILD_IMAGE") != null,
                "BASE_IMAGE and BUILD_IMAGE are not set; see docs/compose.md");
        assumeTrue("true".equals(System.getenv("TESTCONTAINERS_RYUK_DISABLED")),
                "without TESTCONTAINERS_RYUK_DISABLED=true an image would be pulled");
        Program shell = new Program(Path.of("sh"), work, Map.of(), "-ec");
        shell.runWith(BASE_DOCKERFILE,
                "mkdir base; cp -p \"$(command -v busybox)\" base; docker build --file - --tag $0 base", BASE_IMAGE);
        // Root's files would be readable for containers that run as root without capabilities.
        shell.run("umask 077; git clone \"$0\" clone; [ $(id -u) != 0 ] || chown -R 1000 clone",
                MyriadCommand.checkout().toString());
        file = work.resolve("clone/docker-compose.yml");
    }

    @Test
    @Tag("ci")
    void theWholeSystemRunsInContainersAndOutlivesALostApiServer() throws Exception {
        try (ComposeContainer compose = compose()) {
            compose.start();
            ContainerState apiServer = container(compose, "apiserver-1");
            try (KubernetesClient client = client(container(compose, "load-balancer"))) {
                Await.until("all nodes are ready", PATIENCE, () -> {
                    List<Node> nodes = client.nodes().list().getItems();
                    return nodes.size() == NODES && nodes.stream().allMatch(ComposeTest::ready);
                });
                Workload.create(client);
                assertThat(Files.getPosixFilePermissions(file.resolveSibling("myriad.kubeconfig")))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
                assertThat(Files.getOwner(file.resolveSibling("myriad.kubeconfig"))).isEqualTo(Files.getOwner(file));
                assertThat(new Program(Path.of("git"), directory, Map.of()).run("-C", file.getParent().toString(),
                        "--git-dir=.git", "status", "--porcelain")).isEmpty();
                assertThat(container(compose, "ready").getLogs())
                        .contains("http://localhost:" + PORTS.get("GRAFANA_PORT"));
                Await.until("Prometheus scrapes every Actuator", PATIENCE, () -> scrapedTargets() == 10);
                assertThat(container(compose, "dashboard").execInContainer("cat", "/tmp/link").getStdout())
                        .startsWith("http://127.0.0.1:" + PORTS.get("DASHBOARD_PORT") + "/#token=");
                Await.until("a backup is saved", PATIENCE,
                        () -> container(compose, "backup").getLogs().contains("Saved revision"));
                restoreSnapshot(apiServer, client);
                HandOver.run(client, "stopped", (_, holder) -> stopReplica(compose, holder));
                apiServer.getDockerClient().killContainerCmd(apiServer.getContainerId()).exec();
            }
            assertThat(apiServer.isRunning()).isFalse();
            try (KubernetesClient other = client(container(compose, "load-balancer"))) {
                Web.scale(other, NODES);
                Await.until("the deployment is scaled through the other server", PATIENCE,
                        () -> Integer.valueOf(NODES).equals(other.apps().deployments().inNamespace("default")
                                .withName("web").get().getStatus().getAvailableReplicas()));
            }
        }
    }

    @Test
    @Tag("long")
    void serversAndStoresAreReplacedUnderLoadAndNoWriteIsLost() throws Exception {
        try (ComposeContainer compose = compose()) {
            compose.start();
            ContainerState first = container(compose, "apiserver-1");
            String project = first.getContainerInfo().getConfig().getLabels().get(PROJECT);
            Program docker = new Program(Path.of("docker"), directory, environment());
            Program replace = new Program(Path.of("docker"), directory, environment(), "compose", "--project-name",
                    project, "--file", file.toString()).within(START_PERIOD);
            List<Replacement> replacements = new ArrayList<>();
            for (String store : List.of("store-1", "store-2", "store-3")) {
                replacements.add(Replacement.seamless("docker compose up --force-recreate " + store,
                        () -> up(replace, store, "--force-recreate")));
            }
            for (String server : List.of("apiserver-1", "apiserver-2")) {
                replacements.add(Replacement.seamless("docker compose up --force-recreate " + server,
                        () -> up(replace, server, "--force-recreate")));
            }
            for (String service : List.of("store-1", "store-2", "store-3", "apiserver-1", "apiserver-2")) {
                replacements.add(Replacement.disruptive("docker compose kill " + service, () -> {
                    replace.run("kill", service);
                    up(replace, service);
                }));
            }
            replacements.add(Replacement.seamless("docker volume rm store-2", () -> {
                replace.run("rm", "--stop", "--force", "store-2");
                docker.run("volume", "rm", project + "_store-2");
                up(replace, "store-2");
            }));
            Replacement.allUnderLoad(List.of(client(container(compose, "load-balancer"))), replacements);
        }
    }

    /** Stops the container of a Lease's holder, whose identity begins with the name of its service. */
    private static void stopReplica(ComposeContainer compose, String holder) {
        ContainerState leader = container(compose, holder.substring(0, holder.indexOf('_')));
        leader.getDockerClient().stopContainerCmd(leader.getContainerId()).exec();
    }

    private static long scrapedTargets() throws IOException {
        try (InputStream targets = URI.create("http://127.0.0.1:" + PORTS.get("PROMETHEUS_PORT") + "/api/v1/targets")
                .toURL().openStream()) {
            return JsonMapper.shared().readTree(targets).at("/data/activeTargets").valueStream()
                    .filter(target -> target.path("health").asString().equals("up")
                            && target.path("scrapeUrl").asString().matches("https://.*/actuator/prometheus"))
                    .count();
        }
    }

    private void restoreSnapshot(ContainerState sibling, KubernetesClient client) throws Exception {
        String project = sibling.getContainerInfo().getConfig().getLabels().get(PROJECT);
        MyriadCommand myriad = new MyriadCommand(directory);
        myriad.run("throttle", "mallory", "--block", "--compose", "--project-name", project);
        myriad.run("snapshot", "save", "backup.zip", "--compose", "--project-name", project);
        Web.scale(client, 1);
        System.out.print(myriad.run("snapshot", "restore", "backup.zip", "--compose", "--project-name", project));
        assertThat(myriad.run("throttle", "--compose", "--project-name", project)).contains("mallory is blocked");
        Web.awaitAvailable(client, 4);
    }

    /** Starts one service. A failure includes the service's log, which is removed with the container. */
    private static void up(Program compose, String service, String... flags) {
        List<String> command = new ArrayList<>(List.of("up", "--detach", "--no-deps", "--wait"));
        command.addAll(List.of(flags));
        command.add(service);
        try {
            compose.run(command.toArray(String[]::new));
        } catch (AssertionError failure) {
            String log = compose.call("logs", "--timestamps", "--tail=100", service).out();
            throw new AssertionError(failure.getMessage() + "The log of " + service + ":\n" + log, failure);
        }
    }

    private static boolean ready(Node node) {
        return node.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getType().equals("Ready") && condition.getStatus().equals("True"));
    }

    private static Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>(PORTS);
        variables.putAll(Map.of("NODES", Integer.toString(NODES), "IMAGE_TAG", "test", "BASE_IMAGE", BASE_IMAGE));
        return variables;
    }

    private static ComposeContainer compose() {
        return new ComposeContainer("myriad", file.toFile()).withPull(false).withBuild(true)
                .withEnv(environment())
                .withServices("ready", "prometheus")
                .waitingFor("apiserver-1-1", Wait.forHealthcheck().withStartupTimeout(PATIENCE))
                .waitingFor("apiserver-2-1", Wait.forHealthcheck().withStartupTimeout(PATIENCE))
                .withStartupTimeout(PATIENCE);
    }

    private static ContainerState container(ComposeContainer compose, String service) {
        return compose.getContainerByServiceName(service + "-1").orElseThrow();
    }

    /** A client of a container, through its port on this machine, as the user who made the cluster. It shows every failure. */
    private KubernetesClient client(ContainerState server) {
        String port = server.getContainerInfo().getNetworkSettings().getPorts().getBindings().entrySet().stream()
                .filter(entry -> entry.getKey().getPort() == API_PORT).findFirst().orElseThrow()
                .getValue()[0].getHostPortSpec();
        Config config = new ConfigBuilder(Config.fromKubeconfig(file.resolveSibling("myriad.kubeconfig").toFile()))
                .withMasterUrl("https://localhost:" + port).withRequestTimeout(20_000).withRequestRetryBackoffLimit(0)
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            if (!process.waitFor(SOCKET_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return false;
            }
            return process.exitValue() == 0;
        } catch (IOException notThere) {
            return false;
        }
    }
}
