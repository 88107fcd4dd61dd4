package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A webhook on the loopback that gives the responses it is told to, and keeps the reviews that it has received. */
public final class MockReviewWebhook implements AutoCloseable {
    private static final int OVERSIZED_BYTES = 2 << 20;

    public final List<JsonNode> received = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile CountDownLatch released = new CountDownLatch(0);
    private volatile List<String> responses = List.of("200 {}");

    public MockReviewWebhook() throws IOException {
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /**
     * Forgets the reviews so far, and sets the next responses, of which the last repeats. Each is {@code CODE BODY},
     * {@code hang}, {@code stall} for a body that never ends, {@code oversized}, or {@code busy} for a 503 with Retry-After.
     * A redirect leads to another path.
     */
    public void respond(String... next) {
        received.clear();
        responses = List.of(next);
    }

    /** Delays all responses until {@link #release}. */
    public void hold() {
        released = new CountDownLatch(1);
    }

    public void release() {
        released.countDown();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Writes a kubeconfig file for it. */
    public Path kubeconfig(Path directory) throws IOException {
        return Files.writeString(directory.resolve("webhook.conf"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: hook, cluster: {server: "http://127.0.0.1:%d/review"}}]
                users: [{name: hook, user: {}}]
                contexts: [{name: hook, context: {cluster: hook, user: hook}}]
                current-context: hook
                """.formatted(port()));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String response = responses.get(Math.min(received.size(), responses.size() - 1));
            received.add(JsonMapper.shared().readTree(exchange.getRequestBody()));
            released.await();
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Location", "/moved");
            switch (response) {
                case "hang" -> closed.await();
                case "stall" -> {
                    send(exchange, 200, "{");
                    closed.await();
                }
                case "busy" -> {
                    exchange.getResponseHeaders().set("Retry-After", "1");
                    send(exchange, 503, "");
                }
                case "oversized" ->
                    send(exchange, 200, "{\"status\":{\"allowed\":true}}" + " ".repeat(OVERSIZED_BYTES));
                default -> send(exchange, Integer.parseInt(response.substring(0, 3)), response.substring(3).strip());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void send(HttpExchange exchange, int code, String body) throws IOException {
        exchange.sendResponseHeaders(code, 0);
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
