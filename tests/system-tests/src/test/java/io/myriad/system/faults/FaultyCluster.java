package io.myriad.system.faults;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import org.junit.jupiter.api.Assertions;
import tools.jackson.databind.JsonNode;

import io.myriad.system.MyriadCommand;
import io.myriad.system.Program;

/**
 * A replicated local cluster, made by the command and run by its supervisor. It needs network, mount and PID namespaces
 * of its own, whose end removes its processes, firewall rules and disks.
 */
final class FaultyCluster {
    private static final int FIRST_FAILPOINT_PORT = 10_000;

    private final Path home;
    private final MyriadCommand myriad;
    private final Processes processes;
    private final JsonNode status;
    private volatile HttpClient admin;
    private volatile HttpClient storeClient;

    FaultyCluster(Path home) throws IOException, InterruptedException {
        this.home = home;
        processes = new Processes(home, directory());
        myriad = new MyriadCommand(home, Map.of("PATH", processes.installShell() + ":" + System.getenv("PATH")));
        myriad.run("create", "cluster", "--separate", "--stores=3", "--apiservers=2", "--controllers=2", "--nodes=4",
                "--wait=10m");
        status = myriad.status("myriad");
        loadCredentials();
    }

    /** Gives all endpoints the cluster's current CAs and certificates, for their further requests. */
    void loadCredentials() {
        Path pki = directory().resolve("pki");
        admin = client(Config.fromKubeconfig(pki.resolve("admin.conf").toFile()));
        storeClient = client(new ConfigBuilder(Config.empty()).withCaCertFile(pki.resolve("etcd/ca.crt").toString())
                .withClientCertFile(pki.resolve("apiserver-etcd-client.crt").toString())
                .withClientKeyFile(pki.resolve("apiserver-etcd-client.key").toString()).withClientKeyAlgo("EC")
                .build());
    }

    private static HttpClient client(Config config) {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(Assertions.assertDoesNotThrow(() -> SSLUtils.sslContext(config))).build();
    }

    Path home() {
        return home;
    }

    Path directory() {
        return home.resolve("myriad/clusters/myriad");
    }

    Path data(Instance member) {
        return directory().resolve("data/" + member);
    }

    Path log(Instance instance) {
        return directory().resolve("logs/" + instance + ".log");
    }

    MyriadCommand myriad() {
        return myriad;
    }

    Processes processes() {
        return processes;
    }

    /** Runs a program of the system. */
    String run(String program, String... arguments) {
        return new Program(Path.of(program), home, Map.of()).run(arguments);
    }

    /** Returns the ports on which a process serves other processes. */
    List<Integer> ports(Instance instance) {
        List<Integer> ports = new ArrayList<>();
        portsOf(instance).forEach(port -> ports.add(port.intValue()));
        return ports;
    }

    private JsonNode portsOf(Instance instance) {
        return status.path("services").valueStream()
                .filter(service -> service.path("name").asString().equals(instance.toString())).findFirst()
                .orElseThrow().path("ports");
    }

    Endpoint api(Instance server) {
        return new Endpoint(() -> admin, "https://127.0.0.1:" + portsOf(server).path("secure").intValue());
    }

    /** Returns the JSON gateway of a member. */
    Endpoint gateway(Instance member) {
        return new Endpoint(() -> storeClient,
                "https://127.0.0.1:" + portsOf(member).path("client").intValue() + "/v3");
    }

    Endpoint failpoints(Instance member) {
        return new Endpoint(() -> admin, "http://127.0.0.1:" + failpointPort(member));
    }

    static int failpointPort(Instance member) {
        return FIRST_FAILPOINT_PORT + Instance.ALL.indexOf(member);
    }

    /** Throws unless the process is ready. */
    void requireReady(Instance instance) throws IOException, InterruptedException {
        try {
            new Endpoint(() -> admin, "http://127.0.0.1:" + portsOf(instance).path("management").intValue())
                    .get("/actuator/health/readiness");
        } catch (IOException e) {
            throw new IOException(instance + " is not ready: " + e, e);
        }
    }

    /** Whether the process listens on one of its ports, and so has begun its work. */
    boolean listens(Instance instance) throws IOException {
        String sockets = Files.readString(Path.of("/proc/net/tcp")) + Files.readString(Path.of("/proc/net/tcp6"));
        return portsOf(instance).properties().stream().filter(port -> !port.getKey().equals("management"))
                .anyMatch(port -> Pattern.compile(":%04X 0+:0000 0A".formatted(port.getValue().intValue()))
                        .matcher(sockets).find());
    }
}
