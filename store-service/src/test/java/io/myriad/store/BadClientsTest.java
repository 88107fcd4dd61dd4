package io.myriad.store;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.grpc.FrameClient;
import io.myriad.store.server.endpoint.GrpcEndpoint;
import io.myriad.store.server.member.StoreMetrics;
import io.myriad.store.server.options.ClientLimits;
import io.myriad.testing.Await;

import static io.myriad.store.grpc.FrameClient.GO_AWAY;
import static io.myriad.store.grpc.FrameClient.PING;
import static io.myriad.store.grpc.FrameClient.RESET;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Clients that hold on to connections without end, break the protocol, or ask for more than is good: each is ended by a
 * limit that has a name, and a decent client is served all the while.
 */
class BadClientsTest {
    private static final int PATIENCE_MILLIS = 20_000;
    private static final int SOON_MILLIS = 200;
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int REFUSED_STREAM = 7;

    @TempDir
    static Path directory;
    private static TestStore store;

    private @Nullable GrpcEndpoint started;
    private @Nullable StoreMetrics metrics;

    @BeforeAll
    static void open() {
        store = TestStore.start(directory);
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @AfterEach
    void stop() {
        if (started != null) {
            started.close();
        }
    }

    /** Serves the store once more, with these limits; a port for both protocols and one for pages. */
    private GrpcEndpoint start(ClientLimits limits) throws IOException {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        metrics = new StoreMetrics(registry, registry::scrape);
        InetSocketAddress here = new InetSocketAddress("127.0.0.1", 0);
        GrpcEndpoint endpoint = new GrpcEndpoint(store.member(), metrics,
                List.of(new GrpcEndpoint.Listen(here, GrpcEndpoint.Serving.ALL, null, true),
                        new GrpcEndpoint.Listen(here, GrpcEndpoint.Serving.PAGES, null, true)),
                1, limits,
                new BcryptPasswords(4), new StagedRestore(null, null, null, null));
        endpoint.acceptClients();
        started = endpoint;
        return endpoint;
    }

    private static ClientLimits limits(int connections, long greeting) {
        return new ClientLimits(connections, 8, 50, greeting, PATIENCE_MILLIS, 5000, PATIENCE_MILLIS,
                PATIENCE_MILLIS);
    }

    private static ClientLimits patient() {
        return limits(100, PATIENCE_MILLIS);
    }

    private static int port(GrpcEndpoint endpoint) {
        return endpoint.ports().getFirst();
    }

    private static Socket connect(int port, String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static void assertEnded(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            // Closed all the same.
        }
    }

    private long refused(String reason) {
        assertThat(metrics).isNotNull();
        String line = "myriad_store_refused_connections_total{reason=\"" + reason + "\"} ";
        return metrics.text().lines().filter(each -> each.startsWith(line))
                .mapToLong(each -> (long) Double.parseDouble(each.substring(line.length()))).sum();
    }

    private static void await(String what, Callable<Boolean> condition) {
        Await.until(what, Duration.ofMillis(PATIENCE_MILLIS), condition);
    }

    private static void assertServes(GrpcEndpoint endpoint) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port(endpoint)).usePlaintext().build();
        try {
            assertThat(KVGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                    .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build()).getCount()).isZero();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void whoSaysNothingIsClosed() throws Exception {
        GrpcEndpoint endpoint = start(limits(100, SOON_MILLIS));
        for (int port : List.of(port(endpoint), endpoint.httpPorts().getFirst())) {
            try (Socket silent = connect(port, "")) {
                assertEnded(silent);
            }
        }
        try (Socket half = connect(port(endpoint), PREFACE.substring(0, 5))) {
            assertEnded(half);
        }
        assertThat(refused("timeout")).isEqualTo(3);
        assertServes(endpoint);
    }

    @Test
    void requestsForPagesEndInTimeHoweverOftenAByteComes() throws Exception {
        GrpcEndpoint endpoint = start(limits(100, SOON_MILLIS));
        for (int port : List.of(port(endpoint), endpoint.httpPorts().getFirst())) {
            long before = refused("timeout");
            try (Socket slow = connect(port, "GET /health HTTP/1.1\r\nX: ")) {
                await("the end", () -> {
                    try {
                        slow.getOutputStream().write('x');
                        return refused("timeout") > before;
                    } catch (IOException closed) {
                        return true;
                    }
                });
            }
            assertThat(refused("timeout")).isEqualTo(before + 1);
        }
        assertServes(endpoint);
    }

    @Test
    void pagesAreServedOneAfterTheOther() throws Exception {
        GrpcEndpoint endpoint = start(patient());
        try (Socket decent = connect(port(endpoint), "GET /version HTTP/1.1\r\n\r\nGET /nothing HTTP/1.1\r\n"
                + "Connection: close\r\n\r\n")) {
            assertThat(new String(decent.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 200 OK").contains("etcdserver", "HTTP/1.1 404 Not Found");
        }
    }

    @Test
    void unreadPagesDoNotPileUp() throws Exception {
        GrpcEndpoint endpoint = start(patient());
        byte[] request = "GET /metrics HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        try (Socket unread = connect(port(endpoint), "")) {
            await("the connection is closed", () -> {
                try {
                    for (int i = 0; i < 20; i++) {
                        unread.getOutputStream().write(request);
                    }
                    return false;
                } catch (SocketException closed) {
                    return true;
                }
            });
        }
        assertThat(refused("timeout")).isZero();
        assertServes(endpoint);
    }

    @Test
    void headsOfPagesAreBounded() throws Exception {
        GrpcEndpoint endpoint = start(patient());
        try (Socket large = connect(port(endpoint), "GET /health HTTP/1.1\r\n")) {
            try {
                for (int i = 0; i < 100; i++) {
                    large.getOutputStream()
                            .write(("X: " + "x".repeat(1000) + "\r\n").getBytes(StandardCharsets.US_ASCII));
                }
            } catch (SocketException closed) {
                // It need not read all of it.
            }
            assertEnded(large);
        }
        assertThat(refused("malformed")).isEqualTo(1);
        assertServes(endpoint);
    }

    @Test
    void connectionsAreCounted() throws Exception {
        GrpcEndpoint endpoint = start(limits(3, PATIENCE_MILLIS));
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                open.add(connect(port(endpoint), "GET /version HTTP/1.1\r\n\r\n"));
                assertThat(open.getLast().getInputStream().read()).isEqualTo('H');
            }
            for (int port : List.of(port(endpoint), endpoint.httpPorts().getFirst())) {
                try (Socket fourth = connect(port, "")) {
                    assertEnded(fourth);
                }
            }
            assertThat(refused("connections")).isEqualTo(2);
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
        await("their ends", () -> metrics.text().lines().anyMatch("myriad_store_connections 0"::equals));
        assertServes(endpoint);
    }

    // ---- gRPC ---------------------------------------------------------------------------------------------------

    /** Begins a call of Watch, which has no end. */
    private static byte[] call(int stream) {
        return FrameClient.call(stream, "/etcdserverpb.Watch/Watch");
    }

    @Test
    void framesThatMakeNoSense() throws Exception {
        GrpcEndpoint endpoint = start(patient());
        try (FrameClient wrong = new FrameClient(port(endpoint))) {
            wrong.send(call(0));
            assertThat(ByteBuffer.wrap(wrong.next(GO_AWAY).payload()).getInt(4)).isNotZero();
            wrong.awaitEnd();
        }
        assertServes(endpoint);
    }

    @Test
    void callsThatAreResetAsSoonAsTheyAreMade() throws Exception {
        GrpcEndpoint endpoint = start(patient());
        try (FrameClient flood = new FrameClient(port(endpoint))) {
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            for (int i = 0; i < 60; i++) {
                frames.writeBytes(call(2 * i + 1));
                frames.writeBytes(FrameClient.frame(RESET, 0, 2 * i + 1, (byte) 0, (byte) 0, (byte) 0, (byte) 8));
            }
            flood.send(frames.toByteArray());
            flood.next(GO_AWAY);
            flood.awaitEnd();
        }
        assertServes(endpoint);
    }

    @Test
    void onlySoManyCallsOfAConnection() throws Exception {
        GrpcEndpoint endpoint = start(patient());
        try (FrameClient many = new FrameClient(port(endpoint))) {
            for (int i = 0; i <= 8; i++) {
                many.send(call(2 * i + 1));
            }
            FrameClient.Frame reset = many.next(RESET);
            assertThat(reset.stream()).isEqualTo(17);
            assertThat(ByteBuffer.wrap(reset.payload()).getInt()).isEqualTo(REFUSED_STREAM);
        }
        assertServes(endpoint);
    }

    @Test
    void whoDoesNotAnswerThePingIsClosed() throws Exception {
        GrpcEndpoint endpoint = start(
                new ClientLimits(100, 8, 50, PATIENCE_MILLIS, PATIENCE_MILLIS, 5000, SOON_MILLIS,
                        SOON_MILLIS));
        try (FrameClient silent = new FrameClient(port(endpoint))) {
            silent.send(call(1));
            silent.next(PING);
            silent.awaitEnd();
        }
        assertThat(refused("silence")).isEqualTo(1);
        assertServes(endpoint);
    }
}
