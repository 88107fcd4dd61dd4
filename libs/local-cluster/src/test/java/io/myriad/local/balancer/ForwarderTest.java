package io.myriad.local.balancer;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
final class ForwarderTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int MAX_CONNECTIONS = 3;

    private final Backends backends = new Backends();
    private final Forwarder forwarder = new Forwarder(backends, MAX_CONNECTIONS);
    private final List<Closeable> sockets = new ArrayList<>();
    private final ServerSocket first = server();
    private final ServerSocket second = server();
    private InetSocketAddress address;

    ForwarderTest() throws IOException {}

    @BeforeEach
    void listen() throws InterruptedException {
        backends.set(List.of(uri(first), uri(second)));
        address = (InetSocketAddress) forwarder.listen(new InetSocketAddress(LOOPBACK, 0)).orElseThrow().localAddress();
    }

    @AfterEach
    void close() throws IOException {
        forwarder.close();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }

    @Test
    void newConnectionsGoToAReadyServerAndOpenOnesStay() throws IOException {
        backends.report(uri(first), true);
        Socket early = connect();
        Socket accepted = accept(first);

        backends.report(uri(first), false);
        backends.report(uri(second), true);

        assertConnected(connect(), accept(second));
        assertConnected(connect(), accept(second));
        assertConnected(early, accepted);
    }

    @Test
    void readyServersShareTheConnections() throws IOException {
        backends.report(uri(first), true);
        backends.report(uri(second), true);

        assertConnected(connect(), accept(first));
        assertConnected(connect(), accept(second));
    }

    @Test
    void aClientDoesNotNoticeAServerThatHasDiedSinceItsProbe() throws IOException {
        backends.report(uri(first), true);
        first.close();

        assertConnected(connect(), accept(second));
    }

    @Test
    void aConnectionBeyondTheLimitIsClosedAndTheOthersStay() throws IOException {
        backends.report(uri(first), true);
        Socket early = connect();
        Socket accepted = accept(first);
        for (int open = 1; open < MAX_CONNECTIONS; open++) {
            assertConnected(connect(), accept(first));
        }

        assertThat(connect().getInputStream().read()).isEqualTo(-1);
        assertConnected(early, accepted);
    }

    @Test
    void withoutAServerTheConnectionIsClosed() throws IOException {
        first.close();
        second.close();

        assertThat(connect().getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void aLargeResponseArrivesWholeBeforeTheEndOfTheConnection() throws Exception {
        byte[] response = new byte[32 << 20];
        new Random(1).nextBytes(response);
        Socket client = connect();
        Socket accepted = accept(first);

        FutureTask<Void> writer = new FutureTask<>(() -> {
            try (accepted) {
                accepted.getOutputStream().write(response);
            }
            return null;
        });
        Thread.ofVirtual().start(writer);

        assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), response)).isEqualTo(-1);
        writer.get();
    }

    @Test
    void anAddressInUseIsReported() throws InterruptedException {
        assertThat(forwarder.listen((InetSocketAddress) first.getLocalSocketAddress())).isEmpty();
    }

    private static void assertConnected(Socket client, Socket server) throws IOException {
        client.getOutputStream().write(1);
        assertThat(server.getInputStream().read()).isEqualTo(1);
        server.getOutputStream().write(2);
        assertThat(client.getInputStream().read()).isEqualTo(2);
    }

    private ServerSocket server() throws IOException {
        return closedLater(new ServerSocket(0, 10, LOOPBACK));
    }

    private Socket connect() throws IOException {
        return closedLater(new Socket(address.getAddress(), address.getPort()));
    }

    private Socket accept(ServerSocket server) throws IOException {
        server.setSoTimeout(30_000);
        return closedLater(server.accept());
    }

    private <T extends Closeable> T closedLater(T socket) {
        sockets.add(socket);
        return socket;
    }

    private static URI uri(ServerSocket server) {
        return URI.create("https://127.0.0.1:" + server.getLocalPort());
    }
}
