package io.myriad.system.year;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Peers;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The program {@code strict-client}: client-go with a kubeconfig, without retries. */
final class StrictClient implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Process process;
    private final BufferedReader reports;

    StrictClient(Path kubeconfig, Path log) throws IOException {
        process = new ProcessBuilder(Peers.program("strict-client").toString(), kubeconfig.toString())
                .redirectError(log.toFile()).start();
        reports = process.inputReader(UTF_8);
    }

    void reload() throws IOException {
        send("reload");
    }

    /** Waits for further writes, and returns the counts since the last report. */
    JsonNode report() throws Exception {
        send("report");
        FutureTask<String> line = new FutureTask<>(reports::readLine);
        Thread.ofVirtual().start(line);
        return JsonMapper.shared()
                .readTree(Objects.requireNonNull(line.get(PATIENCE.toSeconds(), TimeUnit.SECONDS),
                        "the client has exited"));
    }

    private void send(String command) throws IOException {
        process.outputWriter(UTF_8).append(command + "\n").flush();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
