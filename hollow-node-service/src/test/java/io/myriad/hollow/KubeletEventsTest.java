package io.myriad.hollow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.hollow.api.EventType;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class KubeletEventsTest {
    @ParameterizedTest
    @CsvSource({"201, '', 0", "409, AlreadyExists, 0", "507, '', 1", "403, Forbidden, 1"})
    void countsTheEventsThatTheServerRejects(int code, String reason, long failed, @TempDir Path directory)
            throws Exception {
        HttpServer server = server(code, reason);
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test}}]
                clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                """.formatted(server.getAddress().getPort()));
        try (NodeClients clients = new NodeClients(TestOptions.parse("--kubeconfig=" + kubeconfig, "--secure-port=0"),
                new SimpleMeterRegistry())) {
            KubeletEvents events = new KubeletEvents(clients, InstantSource.system());
            CallGate gate = new CallGate(1, 1 << 10);

            events.ofNode(gate, "node-0", "uid", EventType.NORMAL, "Starting", "Starting kubelet.", true);

            CompletableFuture<Long> afterwards = new CompletableFuture<>();
            gate.call(() -> CompletableFuture.completedFuture(afterwards.complete(events.failed())));
            assertThat(afterwards.get(30, TimeUnit.SECONDS)).isEqualTo(failed);
        } finally {
            server.stop(0);
        }
    }

    private static HttpServer server(int code, String reason) throws IOException {
        byte[] status = """
                {"kind": "Status", "apiVersion": "v1", "code": %d, "reason": "%s"}
                """.formatted(code, reason).getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(code, status.length);
                exchange.getResponseBody().write(status);
            }
        });
        server.start();
        return server;
    }
}
