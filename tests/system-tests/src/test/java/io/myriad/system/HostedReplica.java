package io.myriad.system;

import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

/** A controller or scheduler process, started from its executable jar with the environment of a pod. */
final class HostedReplica implements AutoCloseable {
    private static final int READ_TIMEOUT_MILLIS = 30_000;

    private final String pod;
    private final Program java;
    private final Path log;
    private final String[] arguments;
    private final int port = FreePorts.one();
    private @Nullable Running process;

    /** Prepares a replica of the given role; {@code java} has the variables that lead to the host cluster. */
    HostedReplica(String role, String pod, Program java, Path directory, String... flags) throws IOException {
        this.pod = pod;
        this.java = java.with("HOSTNAME", pod);
        this.log = directory.resolve(pod + ".log");
        this.arguments = Stream.concat(Stream.of("-jar", executableJar(role).toString(), "--secure-port=0",
                "--management-port=" + port), Stream.of(flags)).toArray(String[]::new);
    }

    private static Path executableJar(String role) throws IOException {
        Path target = MyriadCommand.checkout().resolve(role + "-service").resolve("target");
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> file.toString().endsWith("-exec.jar")).findAny()
                    .orElseThrow(() -> new AssertionError("no executable jar in " + target + ": run ./mvnw package"));
        }
    }

    String pod() {
        return pod;
    }

    void start() throws IOException {
        process = java.start(log, arguments);
    }

    /** Waits until the replica has observed the Lease, and reports the given pod as its holder. */
    void awaitLeader(String leader) {
        Await.until(pod + " reports " + leader + " as the leader, see " + log, TestCluster.PATIENCE,
                () -> leaderElection("info").path("leaderId").asString("").equals(leader));
    }

    /** Whether the Actuator's info or its health claims leadership. */
    List<Boolean> claimsLeadership() throws IOException {
        return List.of(leaderElection("info").required("isLeader").asBoolean(),
                leaderElection("health/leaderElection").required("isLeader").asBoolean());
    }

    private JsonNode leaderElection(String endpoint) throws IOException {
        URLConnection connection = URI.create("http://127.0.0.1:" + port + "/actuator/" + endpoint).toURL()
                .openConnection();
        connection.setReadTimeout(READ_TIMEOUT_MILLIS);
        try (var body = connection.getInputStream()) {
            return JsonMapper.shared().readTree(body).path(endpoint.equals("info") ? "leaderElection" : "details");
        }
    }

    /** The leader events that the current process has logged, as {@code granted} and {@code revoked}. */
    List<String> events() {
        return running().output().lines().filter(line -> line.contains("LeaderEvents: This replica is"))
                .map(line -> line.contains("no longer") ? "revoked" : "granted").toList();
    }

    void signal(String name) {
        TestCluster.signal(name, List.of(running().pid()));
    }

    void awaitExit() throws InterruptedException {
        running().end(TestCluster.PATIENCE);
    }

    private Running running() {
        if (process == null) {
            throw new IllegalStateException(pod + " has not been started");
        }
        return process;
    }

    @Override
    public void close() throws InterruptedException {
        if (process != null) {
            process.close();
        }
    }
}
