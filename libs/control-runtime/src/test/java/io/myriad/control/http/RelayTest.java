package io.myriad.control.http;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RelayTest {
    @Test
    void copiesAnUpgradedConnectionInBothDirections() throws Exception {
        byte[] data = new byte[16 << 20];
        new Random(1).nextBytes(data);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Relay relay = new Relay(URI.create("http://127.0.0.1:" + server.getLocalPort() + "/prefix"), null,
                        Route.DIRECT,
                        () -> new Relay.Authentication(null, List.of("authorization", "Bearer t"), () -> false));
                Socket client = new Socket(InetAddress.getLoopbackAddress(), URI.create(relay.url()).getPort())) {
            Future<String> request = threads.submit(() -> echo(server));
            client.getOutputStream().write(("GET /portforward HTTP/1.1\r\nUpgrade: websocket\r\nAuthorization: Bearer "
                    + relay.token() + "\r\n\r\n").getBytes(UTF_8));
            assertThat(head(client)).isEqualTo("HTTP/1.1 101 Switching Protocols\r\n\r\n");

            Future<byte[]> echoed = threads.submit(() -> client.getInputStream().readNBytes(data.length));
            client.getOutputStream().write(data);

            assertThat(Arrays.mismatch(echoed.get(), data)).isEqualTo(-1);
            client.shutdownOutput();
            assertThat(request.get()).startsWith("GET /prefix/portforward ")
                    .contains("connection: Upgrade", "upgrade: websocket", "Bearer t").doesNotContain(relay.token());
        }
    }

    private static String echo(ServerSocket server) throws IOException {
        try (Socket socket = server.accept()) {
            String request = head(socket);
            socket.getOutputStream().write("HTTP/1.1 101 Switching Protocols\r\n\r\n".getBytes(UTF_8));
            socket.getInputStream().transferTo(socket.getOutputStream());
            return request;
        }
    }

    private static String head(Socket socket) throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) input.readUnsignedByte());
        }
        return head.toString();
    }
}
