package io.myriad.control.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

class NetworkConnectionTest {
    /** Waits for a failure. */
    private static final class Failure implements HttpReceiver {
        private final CompletableFuture<IOException> why = new CompletableFuture<>();

        @Override
        public void head(int status, Function<String, @Nullable String> fields) {
            why.completeExceptionally(new AssertionError("answered with " + status));
        }

        @Override
        public void piece(byte[] data) {
            // It has a head, which is wrong already.
        }

        @Override
        public void end() {
            // As above.
        }

        @Override
        public void failed(IOException failure) {
            why.complete(failure);
        }
    }

    @Test
    void connectionsTakeTurnsUnderAHandshakeLimit() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            silent.setSoTimeout(20_000);
            HandshakeLimit limit = new HandshakeLimit(1);
            Network network = new Network(null, Route.DIRECT.ofKubelet(limit), threads);
            URI server = URI.create("https://127.0.0.1:" + silent.getLocalPort());
            try (ServerConnection _ = network.connect(server, null, () -> {}); Socket first = silent.accept()) {
                network.connect(server, null, () -> {}).close();
                Await.until("the closed connection waits", () -> limit.waiting() == 1);
                try (ServerConnection _ = network.connect(server, null, () -> {})) {
                    Await.until("the last connection waits", () -> limit.waiting() == 2);

                    first.shutdownOutput();

                    silent.accept().close();
                    assertThat(limit.waiting()).isZero();
                }
            }
        }
    }

    /** Whoever gets a connection just before its server turns out to be gone. */
    @Test
    void requestsAfterTheFailureAreToldItsReason() throws Exception {
        int port;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = server.getLocalPort();
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ServerConnection connection = new Network(null, Route.DIRECT, threads).connect(
                        URI.create("http://127.0.0.1:" + port), null, () -> {})) {
            Await.until("the connection has failed", () -> connection.capacity() == 0);
            Failure late = new Failure();
            connection.send(new HttpRequest("GET", "/", List.of(), new byte[0]), late);

            assertThat(late.why.get(20, TimeUnit.SECONDS)).isInstanceOf(ConnectException.class)
                    .hasMessageContaining("refused");
        }
    }
}
