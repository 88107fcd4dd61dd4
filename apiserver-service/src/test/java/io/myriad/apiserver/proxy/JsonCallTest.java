package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(120)
final class JsonCallTest {
    private static final JsonCall CALL = new JsonCall(URI.create("https://hook/review?timeout=5s"),
            "{}".getBytes(US_ASCII), 4);

    private final BackendClient client = new BackendClient(true);
    private final ServerSocket server;

    JsonCallTest() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private Backend backend() {
        return new Backend((InetSocketAddress) server.getLocalSocketAddress(), "hook", null, Backend.CONNECT_TIMEOUT);
    }

    private FutureTask<JsonCall.Response> send() {
        FutureTask<JsonCall.Response> response = new FutureTask<>(
                () -> CALL.send(client, this::backend, Duration.ofMinutes(2)));
        Thread.startVirtualThread(response);
        return response;
    }

    /** Reads a request, sends the bytes of a response, and returns the request. */
    private static String answer(Socket connection, int announced, String body) throws IOException {
        StringBuilder request = new StringBuilder();
        while (request.indexOf("\r\n\r\n{}") < 0) {
            request.append(new String(connection.getInputStream().readNBytes(1), US_ASCII).charAt(0));
        }
        connection.getOutputStream()
                .write(("HTTP/1.1 200 OK\r\nContent-Length: " + announced + "\r\n\r\n" + body).getBytes(US_ASCII));
        return request.toString();
    }

    @Test
    void aCallAfterTheServerHasClosedAnIdleConnectionOpensAnother() throws Exception {
        for (String body : new String[]{"true", "null"}) {
            Future<JsonCall.Response> response = send();
            try (Socket connection = server.accept()) {
                assertThat(answer(connection, 4, body)).startsWith("POST /review?timeout=5s HTTP/1.1\r\nHost: hook:");
                assertThat(response.get().body()).asString(US_ASCII).isEqualTo(body);
            }
        }
    }

    @Test
    void callsReuseTheirConnection() throws Exception {
        Future<JsonCall.Response> response = send();
        try (Socket connection = server.accept()) {
            for (int i = 0; i < 100; i++) {
                answer(connection, 4, "true");
                assertThat(response.get().status()).isEqualTo(200);
                response = send();
            }
        }
    }

    @Test
    void aResponseAboveTheLimitIsAnError() throws Exception {
        Future<JsonCall.Response> response = send();
        try (Socket connection = server.accept()) {
            answer(connection, 1_000, "false");

            assertThatThrownBy(response::get).hasRootCauseMessage("the response is larger than 4 bytes");
        }
    }

    @Test
    void aCallerThatGivesUpClosesTheConnection() throws Exception {
        Future<JsonCall.Response> response = send();
        try (Socket connection = server.accept()) {
            answer(connection, 4, "tr");
            response.cancel(true);

            assertThatThrownBy(() -> connection.getInputStream().skipNBytes(1)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void theTimeoutCoversTheResolutionOfAName() {
        CompletableFuture<Backend> resolved = new CompletableFuture<>();
        Callable<Backend> resolver = resolved::get;

        assertThatThrownBy(() -> CALL.send(client, resolver, Duration.ofMillis(1)))
                .hasMessage("context deadline exceeded");
        resolved.cancel(true);
    }
}
